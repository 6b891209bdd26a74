namespace ClustermgrExporter.Tests.Support;

/// <summary>A golden file of invalid configurations, each followed by its expected errors. The file's first paragraph
/// describes the format.</summary>
internal static class MistakeTable
{
    /// <param name="path">Path of the golden file, relative to the repository root.</param>
    /// <param name="answer">Loads a configuration and returns one line per error or warning.</param>
    public static void AssertMatches(string path, Func<string, IEnumerable<string>> answer)
    {
        var paragraphs = File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), path)).TrimEnd().Split("\n\n");
        var answered = new List<string> { paragraphs[0] };
        var file = "";
        foreach (var paragraph in paragraphs.Skip(1))
        {
            if (paragraph.StartsWith("== ", StringComparison.Ordinal))
            {
                file = string.Concat(paragraph.Split('\n').Select(line => line["== ".Length..] + "\n"));
                answered.Add(paragraph);
                continue;
            }
            var written = string.Join(
                '\n',
                paragraph.Split('\n').TakeWhile(line => !line.StartsWith("! ", StringComparison.Ordinal))
            );
            var messages = answer(file.Replace("CASE", written, StringComparison.Ordinal)).ToList();
            Assert.DoesNotContain(messages, line => line.Contains("hunter2", StringComparison.Ordinal));
            answered.Add(string.Join('\n', [written, .. messages.Select(line => $"! {line}")]));
        }
        GoldenFile.AssertMatches(path, string.Join("\n\n", answered) + "\n");
    }
}
