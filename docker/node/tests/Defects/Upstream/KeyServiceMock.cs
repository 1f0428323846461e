using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Keys;

namespace Elastickv.Node.Tests.Defects.Upstream;

/// <summary>Serves the KEK file of a test's nodes as a key service that can deny calls.</summary>
internal sealed class KeyServiceMock
{
    private int _failures;

    /// <summary>Decides from the caller's raft id whether a call fails.</summary>
    public Func<string, bool> Fails { get; set; } = _ => false;

    public int Failures => Volatile.Read(ref _failures);

    public KekWrapper Connect(NodeOptions options) =>
        new(new Client(this, options.RaftId, KekFile.Load(options.KekFile)), "mock://");

    private sealed class Client(KeyServiceMock service, string node, KekWrapper kek) : IKek
    {
        public byte[] Wrap(ReadOnlySpan<byte> dataKey) => Call().Wrap(dataKey);

        public byte[] Unwrap(ReadOnlySpan<byte> wrapped) => Call().Unwrap(wrapped);

        private KekWrapper Call()
        {
            if (!service.Fails(node))
                return kek;
            Interlocked.Increment(ref service._failures);
            throw new KeyServiceException("denied");
        }
    }
}
