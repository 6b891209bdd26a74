using Clustermgr.Admin;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>The file that the command rules writes, and what it holds now.</summary>
internal sealed class RulesOutput
{
    private readonly string _path;

    /// <param name="errors">Receives an error if the file cannot be read, because its pages are then unknown.</param>
    public RulesOutput(string path, ICollection<string> errors)
    {
        _path = path;
        if (!File.Exists(path) || AtomicFile.IsDevice(path) || new FileInfo(path).Length == 0)
        {
            return;
        }
        var (text, problem, _) = FileText.Read(path, RulesReader.MaxBytes);
        if (text is null)
        {
            errors.Add($"--output {path}: {problem}. To replace it, move it away");
            return;
        }
        Replaced = new(Path.GetFullPath(path), text);
    }

    public RulesFile? Replaced { get; }

    /// <param name="configFile">A copy of changed rules is kept beside it, or else among the temporary files. Beside
    /// the rules, a pattern in rule_files could load it.</param>
    public int Write(string text, string? configFile, AdminSession session)
    {
        try
        {
            var signed = RuleTexts.SignFlags(text);
            if (Replaced is not null && RuleTexts.IsFromFlags(Replaced.Text))
            {
                if (Replaced.Text != signed)
                {
                    session.WriteError("the replaced rules were written with flags; check that you have repeated them");
                }
            }
            else if (Replaced is not null && new EarlierRules(Replaced, text).IsChanged)
            {
                var beside = configFile is null ? null : Path.GetDirectoryName(Path.GetFullPath(configFile));
                var copy = (beside is null ? null : KeepCopy(beside))
                    ?? KeepCopy(Path.GetTempPath())
                    ?? throw new IOException(
                        "it may have changes of your site, and no copy can be kept; set TMPDIR to a writable directory"
                    );
                session.WriteError($"the replaced rules are in {copy}; compare the two files, and delete it");
            }
            OutputFile.Write(_path, Encoding.UTF8.GetBytes(signed));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var reason = e is DirectoryNotFoundException ? "there is no such directory" : e.Message.TrimEnd('.');
            session.WriteError($"--output {_path}: {reason}");
            return ExitCodes.Failed;
        }
        session.WriteError($"written to {_path}");
        return ExitCodes.Done;
    }

    /// <summary>Returns the path of the copy, or null if it cannot be written.</summary>
    private string? KeepCopy(string directory)
    {
        var name = Path.Combine(directory, $"{Path.GetFileName(_path)}.previous");
        var copy = Enumerable
            .Range(1, int.MaxValue - 1)
            .Select(n => n == 1 ? name : $"{name}.{n}")
            .First(path => !Path.Exists(path));
        try
        {
            File.Copy(_path, copy, overwrite: false);
            return copy;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
