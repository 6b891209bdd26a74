namespace ClustermgrSimulator.Scheduling;

/// <summary>What is wrong with the schedulers of a cluster.</summary>
public enum SchedulerFault
{
    None,

    /// <summary>They accept requests and never answer.</summary>
    Hang,

    /// <summary>They redirect to another address.</summary>
    Redirect,
}
