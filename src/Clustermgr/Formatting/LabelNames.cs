namespace Clustermgr.Formatting;

public static class LabelNames
{
    public static string ToLabel<T>(T value)
        where T : struct, Enum => Names<T>.ByValue[value];

    public static string ToSnakeCase(string name) => string.Concat(name.Select(ToSnakeCase));

    private static class Names<T>
        where T : struct, Enum
    {
        public static readonly Dictionary<T, string> ByValue = Enum.GetValues<T>()
            .ToDictionary(value => value, value => ToSnakeCase($"{value}"));
    }

    private static string ToSnakeCase(char letter, int index) =>
        $"{(index > 0 && char.IsAsciiLetterUpper(letter) ? "_" : "")}{char.ToLowerInvariant(letter)}";
}
