namespace Clustermgr.Analysis.Conditions;

/// <summary>How a condition is reported when no root cause explains it.</summary>
public enum ConditionRole
{
    /// <summary>The condition becomes a separate incident.</summary>
    Symptom,

    /// <summary>The condition becomes part of the incident about failing clients.</summary>
    ClientImpact,

    /// <summary>The condition has no impact: it raises an alert, but opens no incident.</summary>
    Informational,

    /// <summary>The condition is not reported; it is only an input of alerting rules.</summary>
    Auxiliary,
}
