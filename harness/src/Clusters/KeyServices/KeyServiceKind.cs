namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

internal enum KeyServiceKind
{
    /// <summary>The transit engine of <c>vault</c>, in dev mode.</summary>
    Vault,

    /// <summary>AWS KMS, as <c>moto_server</c> emulates it.</summary>
    Aws,

    /// <summary>Google Cloud KMS, as the suite emulates it.</summary>
    Gcp,

    /// <summary>Vault's transit engine, as the suite emulates it.</summary>
    Transit,
}
