namespace ClustermgrExporter.Tests.Support;

/// <summary>A second-level section of a Markdown document.</summary>
/// <param name="Title">The heading without the leading "## ".</param>
/// <param name="Lines">The lines up to the next second-level heading.</param>
internal sealed record Section(string Title, IReadOnlyList<string> Lines)
{
    /// <summary>The heading's link anchor. Lowercasing is enough, because the tested headings are
    /// alphanumeric.</summary>
    public string Anchor => Title.ToLowerInvariant();
}
