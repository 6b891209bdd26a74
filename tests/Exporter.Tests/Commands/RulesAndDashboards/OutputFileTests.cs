namespace ClustermgrExporter.Tests.Commands.RulesAndDashboards;

public sealed class OutputFileTests
{
    /// <summary>A copy-on-write file system can run full while it overwrites.</summary>
    [Theory]
    [InlineData(1, "the new rules, which are longer"), InlineData(2, "the new rules, which are longer")]
    [InlineData(1, "shorter"), InlineData(2, "shorter")]
    public void TheOldContentStaysIfAWriteFailsHalfway(int failingWrite, string content)
    {
        using var file = new FailingStream(failingWrite);
        file.Write("old rules of the site"u8.ToArray());
        file.Position = 0;

        Assert.Throws<IOException>(() => OutputFile.Overwrite(file, Encoding.UTF8.GetBytes(content)));

        Assert.Equal("old rules of the site", Encoding.UTF8.GetString(file.ToArray()));
    }

    private sealed class FailingStream(int failingWrite) : MemoryStream
    {
        private int _writes;

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var fails = _writes++ == failingWrite;
            base.Write(fails ? buffer[..^2] : buffer);
            if (fails)
            {
                throw new IOException("No space left on device");
            }
        }
    }
}
