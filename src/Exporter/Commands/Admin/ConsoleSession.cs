using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Hosting;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Admin;

internal static class ConsoleSession
{
    public static AdminSession Create()
    {
        LookupThreads.Reserve();
        var names = new NameResolver();
        return new AdminSession(ProgramConsole.Out, ProgramConsole.Error, ProgramConsole.Ask, ProcessEnvironment.Read())
        {
            IsTerminal = ProgramConsole.IsErrorOnTerminal,
            MachineName = Environment.MachineName,
            LocalExporter = new(ExporterAddress.DefaultUrl),
            CreateReadTransport = cluster => CollectorFactory.CreateTransport(cluster, names),
            CreateWriteTransport = cluster =>
                HttpProxy.AddLogin(
                    cluster.Proxy,
                    ClustermgrTransport.Create(CollectorFactory.CreateTlsOptions(cluster.Tls), names, cluster.Proxy)
                ),
        };
    }
}
