using Clustermgr.Admin;
using ClustermgrExporter.Commands.Serve;

namespace ClustermgrExporter.Commands;

/// <summary>The root command. It holds the dependencies that all commands share.</summary>
internal sealed class ProgramCommand(string description, Func<AdminSession> createSession, HangupSignals? hangups)
    : RootCommand(description)
{
    public Func<AdminSession> CreateSession => createSession;

    public HangupSignals? Hangups => hangups;
}
