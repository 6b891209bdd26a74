namespace Clustermgr.Configuration;

public sealed record RulesFile(string Path, string Text);
