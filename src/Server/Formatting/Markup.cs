using System.Text.Encodings.Web;
using System.Text.Unicode;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

/// <summary>HTML from a template or from <see cref="Tag"/>. Text that is converted to it is escaped. Messages are
/// translated later, when the language of the request is known.</summary>
internal sealed class Markup
{
    private static readonly HtmlEncoder FormatEncoder = HtmlEncoder.Create(UnicodeRanges.All);

    /// <summary>HTML, a message, a template, or a list of parts.</summary>
    private readonly object _content;

    private Markup(object content) => _content = content;

    private bool IsEmpty =>
        _content is "" || (_content is List<Markup> parts && parts.TrueForAll(part => part.IsEmpty));

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Markup?(string? text) =>
        text is null ? null : new(HtmlEncoder.Default.Encode(text));

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Markup?(Message? text) => text is null ? null : new(text);

    /// <summary>Wraps trusted HTML without escaping it.</summary>
    public static Markup FromHtml(string html) => new(html);

    public static Markup FromTemplate(Action<StringBuilder, Language> render) => new(render);

    /// <summary>Escapes a text that depends on the language.</summary>
    public static Markup FromText(Func<Language, string> text) =>
        FromTemplate((html, language) => html.Append(HtmlEncoder.Default.Encode(text(language))));

    public static Markup Join(IEnumerable<Markup?> parts, string separator = "")
    {
        var known = parts.OfType<Markup>();
        var joined =
            separator.Length == 0
                ? known
                : known.SkipWhile(part => part.IsEmpty).SelectMany(part => (Markup[])[separator, part]).Skip(1);
        return new(joined.ToList());
    }

    public void WriteTo(StringBuilder html, Language language)
    {
        switch (_content)
        {
            case List<Markup> parts:
                parts.ForEach(part => part.WriteTo(html, language));
                break;
            case Action<StringBuilder, Language> render:
                render(html, language);
                break;
            default:
                html.Append(_content as string ?? Render(_content, language));
                break;
        }
    }

    public string Render(Language language)
    {
        var html = new StringBuilder();
        WriteTo(html, language);
        return html.ToString();
    }

    public override string ToString() => Render(Language.English);

    private static string Render(object? value, Language language) =>
        value switch
        {
            Markup markup => markup.Render(language),
            Message message => string.Format(
                CultureInfo.InvariantCulture,
                FormatEncoder.Encode(language.GetFormat(message)),
                [.. message.Arguments.Select(argument => (object)Render(argument, language))]
            ),
            _ => HtmlEncoder.Default.Encode(string.Create(CultureInfo.InvariantCulture, $"{value}")),
        };
}
