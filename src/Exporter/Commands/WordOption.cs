namespace ClustermgrExporter.Commands;

internal sealed class WordOption(string name, string[] words) : Option<string>(name)
{
    public string[] Words => words;
}
