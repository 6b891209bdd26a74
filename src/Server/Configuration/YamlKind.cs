namespace ClustermgrExporter.Configuration;

internal enum YamlKind
{
    Text,
    List,
    Map,

    /// <summary>An unsupported node. Its error has already been reported, so readers skip it silently.</summary>
    Refused,
}
