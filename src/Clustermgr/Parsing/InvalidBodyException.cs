using System.Text.Unicode;

namespace Clustermgr.Parsing;

internal sealed class InvalidBodyException(string reason) : Exception(reason);
