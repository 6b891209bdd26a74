using System.Text.Json.Nodes;
using Clustermgr.Analysis.Volumes;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The status of one cluster, from either a one-off check of its members or a running exporter.</summary>
internal interface IClusterReport
{
    string Cluster { get; }

    DateTimeOffset At { get; }

    VerdictKind Kind { get; }

    AlertCounts Counts { get; }

    /// <summary>Whether a running exporter reports a firing page; null if no exporter provided alerts.</summary>
    bool? IsPageFiring { get; }

    /// <summary>Whether the report includes the alerts that need history, which only a running exporter can
    /// evaluate.</summary>
    bool HasHistory { get; }

    /// <summary>The alerts from a running exporter; null if none was queried.</summary>
    ExporterAlerts? Alerts { get; }

    /// <summary>Sentences about data that could not be read, with remediation.</summary>
    ImmutableArray<string> Notes => [];

    /// <summary>Why the queried exporter provided no alerts; null if it did, or if none was queried.</summary>
    string? Gap => null;

    /// <summary>The impact of the removal that --without-* simulates, if any.</summary>
    RemovalImpact? Impact => null;

    /// <summary>The sort key of the report: the most urgent cluster is printed first.</summary>
    int Urgency { get; }

    /// <param name="watched">True with --watch, where repeated polls reveal when each alert began.</param>
    ReportDocument CreateDocument(bool watched);

    /// <summary>Returns the cluster in the format of the HTTP API, without its history.</summary>
    JsonObject CreateDetail();
}
