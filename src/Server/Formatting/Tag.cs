namespace ClustermgrExporter.Formatting;

/// <summary>Builds single HTML elements, for the values that templates and messages are given. Anything with a layout
/// is a template in Web/Templates.</summary>
internal static class Tag
{
    /// <param name="attributes">Those with a null value are left out.</param>
    public static Markup Create(string name, (string Name, Markup? Value)[] attributes, params Markup?[] content) =>
        Markup.Join([
            Markup.FromHtml($"<{name}"),
            Attributes(attributes),
            Markup.FromHtml(">"),
            .. content,
            Markup.FromHtml($"</{name}>"),
        ]);

    public static Markup Plain(string name, params Markup?[] content) => Create(name, [], content);

    public static Markup Paragraph(string className, params Markup?[] content) =>
        Create("p", [("class", className)], content);

    public static Markup Span(string className, params Markup?[] content) =>
        Create("span", [("class", className)], content);

    public static Markup Link(string url, Markup text) => Create("a", [("href", url)], text);

    /// <summary>Builds a div that morph.js recognizes by its key.</summary>
    public static Markup Keyed(string key, params Markup?[] content) => Create("div", [("data-key", key)], content);

    /// <summary>Renders attributes, each with a leading space.</summary>
    public static Markup Attributes(params (string Name, Markup? Value)[] attributes) =>
        Markup.Join(
            from attribute in attributes
            where attribute.Value is not null
            select Markup.Join([Markup.FromHtml($" {attribute.Name}=\""), attribute.Value, Markup.FromHtml("\"")])
        );

    /// <summary>Renders a class attribute; null if the name is empty.</summary>
    public static Markup? Class(string name) => name.Length > 0 ? Attributes(("class", name)) : null;
}
