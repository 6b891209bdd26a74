namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>Parses the part of PromQL that the rule engine can evaluate.</summary>
internal sealed class PromQlParser(string text)
{
    /// <summary>Parsing and evaluating are recursive, and a stack overflow would end the process.</summary>
    private const int MaxTokens = 4000,
        MaxDepth = 100;

    private static readonly string[][] OperatorsByPrecedence =
    [
        ["or"],
        ["and", "unless"],
        ["==", "!=", ">", "<", ">=", "<="],
        ["+", "-"],
        ["*", "/", "%"],
    ];

    private readonly List<Token> _tokens = PromQlLexer.Split(text);
    private int _at,
        _depth;

    private Token Next => _tokens[_at];

    /// <summary>The next token, with words in lower case: PromQL keywords are case-insensitive.</summary>
    private string NextKeyword => Next.Kind == TokenKind.Word ? Next.Text.ToLowerInvariant() : Next.Text;

    /// <exception cref="FormatException">The expression is invalid, or uses an unsupported feature.</exception>
    public static Expression Parse(string text)
    {
        var parser = new PromQlParser(text);
        if (parser._tokens.Count > MaxTokens)
        {
            throw new FormatException($"the expression has more than {MaxTokens} words and signs");
        }
        var expression = parser.ParseBinary(0);
        return parser.Next.Kind == TokenKind.End
            ? expression
            : throw new FormatException($"{parser.Next.Text} is unexpected here");
    }

    private Expression ParseBinary(int level)
    {
        if (level == OperatorsByPrecedence.Length)
        {
            var operand =
                ++_depth <= MaxDepth
                    ? ParseUnary()
                    : throw new FormatException($"the expression is nested more than {MaxDepth} levels deep");
            _depth--;
            return operand;
        }
        var left = ParseBinary(level + 1);
        while (Next.Kind is TokenKind.Symbol or TokenKind.Word && OperatorsByPrecedence[level].Contains(NextKeyword))
        {
            var operation = TakeKeyword();
            var returnsBool = TakeIf("bool");
            var matching = ParseMatching();
            var right = ParseBinary(level + 1);
            if (level < 2 && (left.IsScalar || right.IsScalar))
            {
                throw new FormatException($"{operation} needs series on both sides, not a number");
            }
            if (level == 2 && left.IsScalar && right.IsScalar && !returnsBool)
            {
                throw new FormatException($"{operation} between scalars needs the bool modifier");
            }
            left =
                level < 2
                    ? new SetExpression(operation, left, right, matching.By)
                    : new BinaryExpression(operation, left, right, matching, returnsBool);
        }
        return left;
    }

    private Matching ParseMatching()
    {
        if (NextKeyword is not ("on" or "ignoring"))
        {
            return Matching.AllLabels;
        }
        var by = new Grouping(keeps: TakeKeyword() == "on", names: ParseNames());
        if (!TakeIf("group_left"))
        {
            return new(by, false);
        }
        return Next.Text == "(" && ParseNames().Count > 0
            ? throw new FormatException("group_left with labels is not supported by the exporter")
            : new(by, true);
    }

    private Expression ParseUnary() =>
        TakeIf("-") ? new MapExpression(ParseUnary(), static value => -value) : ParsePower();

    private Expression ParsePower()
    {
        var left = ParsePrimary();
        if (!TakeIf("^"))
        {
            return left;
        }
        var matching = ParseMatching();
        return new BinaryExpression("^", left, ParseUnary(), matching, false);
    }

    private Expression ParsePrimary()
    {
        var token = Take();
        switch (token)
        {
            case { Kind: TokenKind.Number }:
                return new NumberExpression(token.Number);
            case { Kind: TokenKind.Symbol, Text: "(" }:
                var inner = ParseBinary(0);
                Expect(")");
                return inner;
            case { Kind: TokenKind.Word } when token.Text.Equals("inf", StringComparison.OrdinalIgnoreCase):
                return new NumberExpression(double.PositiveInfinity);
            case { Kind: TokenKind.Word } when token.Text.Equals("nan", StringComparison.OrdinalIgnoreCase):
                return new NumberExpression(double.NaN);
            case { Kind: TokenKind.Word }
                when NextKeyword is "(" or "by" or "without"
                    && Aggregation.Operations.Contains(token.Text.ToLowerInvariant()):
                return ParseAggregation(token.Text.ToLowerInvariant());
            case { Kind: TokenKind.Word } when Next.Text == "(":
                return ParseCall(token.Text);
            case { Kind: TokenKind.Word }:
                return ParseSelector(token.Text);
            default:
                throw new FormatException($"{token.Text} is unexpected here");
        }
    }

    private Selector ParseSelector(string metric) =>
        new(metric, TakeIf("{") ? [.. ParseList("}", ParseMatcher)] : [], TakeIf("offset") ? TakeSeconds() : 0);

    private Matcher ParseMatcher()
    {
        var label = Take().Text;
        var operation = Take().Text;
        var value = ParseText();
        var pattern = operation is "=" or "!=" ? null : new GoPattern(value);
        return operation switch
        {
            "=" => new(label, text => text == value, value),
            "!=" => new(label, text => text != value, null),
            "=~" => new(label, pattern!.IsMatch, null),
            "!~" => new(label, text => !pattern!.IsMatch(text), null),
            _ => throw new FormatException($"{operation} is not a label matching operator"),
        };
    }

    private Aggregation ParseAggregation(string operation)
    {
        var by = ParseGrouping();
        Expect("(");
        var k = default(Expression);
        var label = "";
        if (operation is "topk" or "bottomk")
        {
            k = ParseBinary(0);
            Expect(",");
        }
        else if (operation == "count_values")
        {
            label = ParseText();
            Expect(",");
        }
        var operand = ParseBinary(0);
        Expect(")");
        return new Aggregation(operation, by ?? ParseGrouping() ?? new Grouping([], keeps: true), operand, k, label);
    }

    private Grouping? ParseGrouping() =>
        NextKeyword is "by" or "without" ? new Grouping(keeps: TakeKeyword() == "by", names: ParseNames()) : null;

    private Expression ParseCall(string function)
    {
        Expect("(");
        Expression call = function switch
        {
            "time" => new TimeExpression(),
            "vector" => new VectorExpression(ParseBinary(0)),
            "absent" => new AbsentExpression(ParseBinary(0)),
            "floor" => new MapExpression(ParseBinary(0), Math.Floor),
            "ceil" => new MapExpression(ParseBinary(0), Math.Ceiling),
            "abs" => new MapExpression(ParseBinary(0), Math.Abs),
            "label_replace" => ParseLabelReplace(),
            _ when RangeExpression.Functions.Contains(function) => ParseRange(function),
            _ => throw new FormatException($"the function {function} is not supported by the exporter"),
        };
        Expect(")");
        return call;
    }

    private RangeExpression ParseRange(string function)
    {
        var selector = ParseSelector(Take().Text);
        Expect("[");
        var range = TakeSeconds();
        Expect("]");
        return new(function, TakeIf("offset") ? selector.WithOffset(TakeSeconds()) : selector, range);
    }

    private LabelReplaceExpression ParseLabelReplace()
    {
        var operand = ParseBinary(0);
        var texts = new string[4];
        for (var i = 0; i < texts.Length; i++)
        {
            Expect(",");
            texts[i] = ParseText();
        }
        var pattern = new GoPattern(texts[3]);
        return new(operand, texts[0], texts[2], value => pattern.Replace(value, texts[1]));
    }

    private List<string> ParseNames()
    {
        Expect("(");
        return ParseList(")", () => Take().Text);
    }

    private List<T> ParseList<T>(string end, Func<T> parseItem)
    {
        var items = new List<T>();
        while (!TakeIf(end))
        {
            items.Add(parseItem());
            if (Next.Text != end)
            {
                Expect(",");
            }
        }
        return items;
    }

    private double TakeSeconds() =>
        Take() is { Kind: TokenKind.Duration } duration
            ? duration.Number
            : throw new FormatException("a duration is expected, such as 5m");

    private string ParseText() =>
        Take() is { Kind: TokenKind.Text } text ? text.Text : throw new FormatException("a quoted string is expected");

    private string TakeKeyword()
    {
        var word = NextKeyword;
        Take();
        return word;
    }

    private Token Take() => _tokens[_at < _tokens.Count - 1 ? _at++ : _at];

    private bool TakeIf(string text)
    {
        if (Next.Kind == TokenKind.Text || NextKeyword != text)
        {
            return false;
        }
        _at++;
        return true;
    }

    private void Expect(string symbol)
    {
        if (!TakeIf(symbol))
        {
            throw new FormatException($"{symbol} is expected before {Next.Text}");
        }
    }
}
