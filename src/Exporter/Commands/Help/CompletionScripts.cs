namespace ClustermgrExporter.Commands.Help;

/// <summary>The shell completion scripts. Each script only splits the line into words and gets the candidates from this
/// program (<see cref="CompletionLine"/>).</summary>
internal static class CompletionScripts
{
    public const string Bash = """
        # bash completion of clustermgr-exporter; load it with: source <(clustermgr-exporter completion bash)
        _clustermgr_exporter() {
            local line=${COMP_LINE:0:COMP_POINT} cur='' file breaks=${COMP_WORDBREAKS//[^=:]/}
            local -a words
            read -ra words <<<"$line"
            [[ $line == *[[:space:]] ]] || { cur=${words[-1]}; unset 'words[-1]'; }
            words=("${words[@]/#\~\//$HOME/}")
            words=("${words[@]/=\~\//=$HOME/}")
            mapfile -t COMPREPLY < <("${words[0]}" completion line -- "${words[@]:1}" "$cur" 2>/dev/null)
            if [[ ${COMPREPLY[0]} == :files ]]; then
                file=$cur
                [[ $cur == --*=* ]] && file=${cur#*=}
                compopt -o filenames 2>/dev/null
                mapfile -t COMPREPLY < <(compgen -P "${cur%"$file"}" -f -- "$file")
            fi
            COMPREPLY=("${COMPREPLY[@]%%$'\t'*}")
            # Where bash breaks words at = or : it wants what stands behind the last one.
            [[ -n $breaks ]] && COMPREPLY=("${COMPREPLY[@]#"${cur%"${cur##*["$breaks"]}"}"}")
            [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == *= ]] && compopt -o nospace 2>/dev/null
            return 0
        }
        complete -F _clustermgr_exporter clustermgr-exporter

        """;

    public const string Zsh = """
        #compdef clustermgr-exporter
        # zsh completion of clustermgr-exporter; load it with: source <(clustermgr-exporter completion zsh)
        _clustermgr_exporter() {
            local -a lines valued
            lines=("${(@f)$("${words[1]}" completion line -- "${(@)words[2,CURRENT]}" 2>/dev/null)}")
            if [[ $lines[1] == :files ]]; then
                compset -P '--*='
                _files
                return
            fi
            lines=("${(@)lines//:/\\:}")
            lines=("${(@)lines/$'\t'/:}")
            valued=("${(@M)lines:#*=:*}")
            lines=("${(@)lines:#*=:*}")
            _describe value valued -S ''
            _describe word lines
        }
        if [[ $funcstack[1] == _clustermgr_exporter ]]; then
            _clustermgr_exporter "$@"
        else
            compdef _clustermgr_exporter clustermgr-exporter
        fi

        """;

    public const string Fish = """
        # fish completion of clustermgr-exporter; load it with: clustermgr-exporter completion fish | source
        function __clustermgr_exporter
            set -l typed (commandline -opc)
            set -l cur (commandline -ct)
            set -l lines ($typed[1] completion line -- $typed[2..-1] "$cur" 2>/dev/null)
            if test "$lines[1]" = :files
                set -l flag (string match -r -- '^--[^=]*=' "$cur")
                printf "$flag%s\n" (__fish_complete_path (string replace -- "$flag" '' "$cur"))
            else
                string join \n -- $lines
            end
        end
        complete -c clustermgr-exporter -f -a '(__clustermgr_exporter)'

        """;

    public const string PowerShell = """
        # PowerShell completion of clustermgr-exporter; load it with:
        #   clustermgr-exporter completion powershell | Out-String | Invoke-Expression
        Register-ArgumentCompleter -Native -CommandName clustermgr-exporter -ScriptBlock {
            param($cur, $ast, $cursor)
            $typed = @($ast.CommandElements | Where-Object { $_.Extent.EndOffset -lt $cursor } | ForEach-Object { $_.Extent.Text })
            & $typed[0] completion line '--' @($typed | Select-Object -Skip 1) "$cur" 2>$null |
                Where-Object { $_ -ne ':files' } |
                ForEach-Object { [System.Management.Automation.CompletionResult]::new(($_ -split "`t")[0]) }
        }

        """;
}
