using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Rewrites the parts of Go's regular expressions that .NET would refuse or silently misread.</summary>
internal static partial class GoPattern
{
    private static readonly Dictionary<string, string> Classes = new(StringComparer.Ordinal)
    {
        ["alnum"] = "0-9A-Za-z",
        ["alpha"] = "A-Za-z",
        ["ascii"] = @"\x00-\x7F",
        ["blank"] = @"\t ",
        ["cntrl"] = @"\x00-\x1F\x7F",
        ["digit"] = "0-9",
        ["graph"] = "!-~",
        ["lower"] = "a-z",
        ["print"] = " -~",
        ["punct"] = @"!-/:-@\[-`{-~",
        ["space"] = @"\t-\r ",
        ["upper"] = "A-Z",
        ["word"] = "0-9A-Za-z_",
        ["xdigit"] = "0-9A-Fa-f",
    };

    /// <exception cref="NotSupportedException">It has a named class that is unknown or negated.</exception>
    public static string Translate(string pattern)
    {
        var inClass = false;
        return Token().Replace(pattern, token =>
        {
            var wasInClass = inClass;
            inClass = token.Value switch { "[" => true, "]" => false, _ => inClass };
            return token.Value switch
            {
                ['[', ':', .. var name, ':', ']'] when wasInClass => Classes.GetValueOrDefault(name)
                    ?? throw new NotSupportedException($"{token.Value} is not supported: write a range such as 0-9."),
                "(?P<" when !inClass => "(?<",
                ['\\', 'Q', ..] => Regex.Escape(token.Groups["quoted"].Value),
                ['\\', 'x', '{', .. var digits, '}'] => $@"\u{digits.PadLeft(4, '0')}",
                ['\\', 'p' or 'P', var category] => $"{token.Value[..2]}{{{category}}}",
                var other => other,
            };
        });
    }

    [GeneratedRegex(
        @"\\Q(?<quoted>.*?)(\\E|\z)|\\x\{[0-9A-Fa-f]{1,4}\}|\\[pP][A-Z]|\\.|\[:\^?[a-z]+:\]|\(\?P<|[\[\]]",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Token();
}
