namespace ClustermgrSimulator.Scheduling;

public enum SchedulerFault
{
    None,

    /// <summary>The schedulers accept requests but never respond.</summary>
    Hang,

    /// <summary>The schedulers redirect every request to another address.</summary>
    Redirect,
}
