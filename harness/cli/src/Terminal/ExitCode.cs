using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>The process exit codes, as in Jepsen.</summary>
internal static class ExitCode
{
    public const int Valid = 0;
    public const int Invalid = 1;
    public const int Unknown = 2;

    /// <summary>The input is invalid; one line on standard error gives the cause and remedy.</summary>
    public const int BadInput = 254;

    /// <summary>The suite itself failed.</summary>
    public const int Failure = 255;

    public static int Of(Verdict verdict) => verdict switch
    {
        Verdict.Valid => Valid,
        Verdict.Invalid => Invalid,
        _ => Unknown,
    };
}
