using System.Globalization;
using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Sqs;

/// <summary>A receipt handle: two numbers of 16 hexadecimal digits each.</summary>
/// <param name="Message">The number of the message.</param>
/// <param name="Token">The commit timestamp of the receive that issued it.</param>
internal readonly record struct Receipt(ulong Message, ulong Token)
{
    private const int Digits = 16;

    /// <exception cref="AwsException">The text is no receipt handle.</exception>
    public static Receipt Parse(string handle) => handle.Length == 2 * Digits && handle.All(char.IsAsciiHexDigitLower)
        ? new Receipt(Number(handle[..Digits]), Number(handle[Digits..]))
        : throw SqsErrors.BadReceipt();

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Message:x16}{Token:x16}");

    private static ulong Number(string hex) => ulong.Parse(hex, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
