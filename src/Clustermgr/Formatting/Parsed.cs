namespace Clustermgr.Formatting;

/// <summary>The value of a setting, a flag or a response, or why its text is invalid.</summary>
public readonly union Parsed<T>(T, Invalid)
{
    /// <summary>The default if the text is invalid.</summary>
    public T? Result => Value is T result and not Invalid ? result : default;

    /// <summary>Empty if the text is valid.</summary>
    public string Error => (Value as Invalid)?.Reason ?? "";

    public void Deconstruct(out T? result, out string error) => (result, error) = (Result, Error);

    public Parsed<TNext> Then<TNext>(Func<T, Parsed<TNext>> next) => Value is Invalid invalid ? invalid : next(Result!);
}

/// <param name="Reason">For a setting or a flag, worded to follow its name.</param>
public sealed record Invalid(string Reason);
