using Serilog.Core;
using Serilog.Formatting;

namespace ClustermgrExporter.Logging;

internal enum LogFormat
{
    Logfmt,
    Json,
}
