namespace Clustermgr.Parsing;

internal sealed class InvalidBodyException(string reason) : Exception(reason);
