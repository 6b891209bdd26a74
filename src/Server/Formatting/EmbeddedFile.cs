namespace ClustermgrExporter.Formatting;

internal static class EmbeddedFile
{
    /// <param name="of">A type in the assembly that embeds the file; default: this assembly.</param>
    public static string Read(string name, Type? of = null)
    {
        using var text = new StreamReader((of ?? typeof(EmbeddedFile)).Assembly.GetManifestResourceStream(name)!);
        return text.ReadToEnd();
    }
}
