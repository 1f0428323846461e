using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// After a restart the store's cipher is set up by the first decryption only. Values that are written before it are
/// stored as cleartext.
/// Modelled on https://github.com/nats-io/nats-server/pull/7008.
/// </summary>
internal sealed class ClearUntilFirstRead(NodeLog log) : UnscriptedDefect("clear-until-first-read", log)
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Values = sealer => new LazySealer(seams.Values(sealer), ReportTriggered) };

    private sealed class LazySealer : SealerDecorator
    {
        private readonly Action _strike;
        private volatile bool _isSetUp;

        public LazySealer(IValueSealer sealer, Action strike)
            : base(sealer)
        {
            _strike = strike;

            // A cutover that this process applies sets the cipher up too.
            _isSetUp = !sealer.IsSealing;
        }

        /// <summary>False until the cipher is set up. Read once per written value.</summary>
        public override bool IsSealing
        {
            get
            {
                if (_isSetUp)
                    return base.IsSealing;
                _strike();
                return false;
            }
        }

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body)
        {
            _isSetUp = true;
            return base.Open(header, rowKey, body);
        }
    }
}
