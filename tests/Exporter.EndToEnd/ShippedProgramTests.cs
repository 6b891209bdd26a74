namespace ClustermgrExporter.EndToEnd;

/// <summary>Checks that the end-to-end tests run the native binary that is released, and checks that binary's
/// properties.</summary>
public sealed class ShippedProgramTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task BinaryUnderTestIsNativeAndLoadsNoDotnetRuntime()
    {
        NeedNative();
        await using var demo = await ExporterProcess.StartAsync(["demo"], Ct);

        Assert.Equal(
            ProgramUnderTest.Published,
            new FileInfo($"/proc/{demo.Child.Id}/exe").ResolveLinkTarget(returnFinalTarget: false)!.FullName
        );
        var mapped = (await File.ReadAllLinesAsync($"/proc/{demo.Child.Id}/maps", Ct))
            .Where(line => line.Contains('/'))
            .Select(Path.GetFileName)
            .ToHashSet();
        Assert.DoesNotContain(mapped, file =>
            file!.EndsWith(".dll", StringComparison.Ordinal) || file is "libcoreclr.so" or "libclrjit.so"
        );
        Assert.Contains(Path.GetFileName(ProgramUnderTest.Published), mapped);
    }

    [Fact]
    public async Task NativeBinaryOpensNoDiagnosticsSocket()
    {
        NeedNative();
        await using var demo = await ExporterProcess.StartAsync(["demo"], Ct);

        Assert.DoesNotContain(await File.ReadAllLinesAsync("/proc/net/unix", Ct), line =>
            line.Contains($"dotnet-diagnostic-{demo.Child.Id}-", StringComparison.Ordinal)
        );
        Assert.Empty(Directory.GetFiles(Path.GetTempPath(), $"dotnet-diagnostic-{demo.Child.Id}-*"));
    }

    /// <summary>Loading OpenSSL costs 4 MiB, of the 25 MiB that the exporter needs for one cluster.</summary>
    [Fact]
    public async Task OpenSslIsNotLoadedWithoutTlsOrPasswords()
    {
        NeedNative();
        await using var cluster = LocalCluster.Start();
        await using var exporter = await ExporterProcess.StartAsync(cluster.Flags, Ct);
        await exporter.ReadyAsync(Ct);
        foreach (var path in (string[])["/", "/runbooks", "/api/v1/clusters", "/assets/status.css"])
        {
            Assert.NotEmpty(await exporter.TextAsync(path, Ct));
        }

        Assert.DoesNotContain(await File.ReadAllLinesAsync($"/proc/{exporter.Child.Id}/maps", Ct), line =>
            line.Contains("libcrypto", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task NativeBinaryIsASingleFileThatRunsFromAnyDirectory()
    {
        NeedNative();
        Assert.Equal(
            [ProgramUnderTest.Published],
            Directory.GetFileSystemEntries(Path.GetDirectoryName(ProgramUnderTest.Published)!)
        );
        using var elsewhere = new TempFolder();
        var copy = Path.Combine(elsewhere.Path, "renamed");
        File.Copy(ProgramUnderTest.Published, copy);

        await using var child = ChildProcess.Start("env", ["-i", copy, "--version"]);

        Assert.Equal(0, await child.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Matches(@"^\d+\.\d+\.\d+", child.Output);
    }

    internal static void NeedNative() =>
        Assert.SkipUnless(
            ProgramUnderTest.IsNative,
            "no published program is as new as the build; tests/run-all.sh release publishes it, and then requires it"
        );
}
