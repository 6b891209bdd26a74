using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Text.Unicode;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Web.Html;

/// <summary>HTML from a template, or an inline fragment from an interpolated string.
/// Literal parts are trusted; interpolated values are escaped unless
/// they are Markup. Messages are translated later, when the language of the request is known.</summary>
internal sealed class Markup
{
    private static readonly HtmlEncoder FormatEncoder = HtmlEncoder.Create(UnicodeRanges.All);

    private readonly StringBuilder _html = new();
    private readonly List<(int Position, object Value)> _deferred = [];

    public static Markup From(AppendInterpolatedStringHandler html) => html.Markup;

    /// <summary>Wraps trusted HTML without escaping it.</summary>
    public static Markup FromHtml(string html)
    {
        var markup = new Markup();
        markup._html.Append(html);
        return markup;
    }

    public static Markup FromTemplate(Template template)
    {
        var markup = new Markup();
        markup._deferred.Add((0, template));
        return markup;
    }

    public static Markup FromText(string text) => From($"{text}");

    public static Markup FromText(Message text) => From($"{text}");

    public static Markup Join(IEnumerable<Markup?> parts, string separator = "")
    {
        var markup = new Markup();
        foreach (var part in parts.OfType<Markup>())
        {
            if (markup._html.Length + markup._deferred.Count > 0)
            {
                markup._html.Append(HtmlEncoder.Default.Encode(separator));
            }
            markup.Add(part);
        }
        return markup;
    }

    /// <summary>Renders a class attribute with a leading space; null if the name is empty.</summary>
    public static Markup? Class(string name) => name.Length > 0 ? From($" class=\"{name}\"") : null;

    private void Add(Markup? part)
    {
        if (part is not null)
        {
            _deferred.AddRange(part._deferred.Select(entry => (_html.Length + entry.Position, entry.Value)));
            _html.Append(part._html);
        }
    }

    public string Render(Language language)
    {
        var (html, page, from) = (_html.ToString(), new StringBuilder(), 0);
        foreach (var (position, value) in _deferred)
        {
            page.Append(html, from, position - from);
            if (value is Template template)
            {
                template.Render(page, language);
            }
            else
            {
                page.Append(Render(value, language));
            }
            from = position;
        }
        return page.Append(html, from, html.Length - from).ToString();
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

    /// <summary>Appends an interpolated string to a new Markup.</summary>
    [InterpolatedStringHandler]
    public readonly struct AppendInterpolatedStringHandler
    {
        public AppendInterpolatedStringHandler(int literalLength, int holes) => Markup = new();

        public Markup Markup { get; }

        public void AppendLiteral(string markup) => Markup._html.Append(markup);

        public void AppendFormatted(Markup? part) => Markup.Add(part);

        public void AppendFormatted(IEnumerable<Markup?> parts) => Markup.Add(Join(parts));

        public void AppendFormatted(Markup?[] parts) => Markup.Add(Join(parts));

        public void AppendFormatted(Message text) => Markup._deferred.Add((Markup._html.Length, text));

        public void AppendFormatted(string? text) => Markup._html.Append(HtmlEncoder.Default.Encode(text ?? ""));

        public void AppendFormatted<T>(T number)
            where T : struct, IFormattable => AppendFormatted(number.ToString(null, CultureInfo.InvariantCulture));
    }
}
