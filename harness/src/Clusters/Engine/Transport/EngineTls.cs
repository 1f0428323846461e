using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// Loads mutual TLS settings as the <c>docker</c> CLI does: a client certificate, and the CA that signed the Engine's.
/// </summary>
internal static class EngineTls
{
    /// <param name="folder">Holds <c>ca.pem</c>, and <c>cert.pem</c> with <c>key.pem</c>.</param>
    /// <exception cref="EngineException">A file is missing or damaged.</exception>
    public static SslClientAuthenticationOptions Read(string folder)
    {
        try
        {
            var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
            policy.CustomTrustStore.ImportFromPemFile(Path.Combine(folder, "ca.pem"));
            return new SslClientAuthenticationOptions
            {
                CertificateChainPolicy = policy,
                ClientCertificates = [X509Certificate2.CreateFromPemFile(Path.Combine(folder, "cert.pem"), Path.Combine(folder, "key.pem"))],
            };
        }
        catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new EngineException($"the certificates for the Docker Engine cannot be read from {folder}: {e.Message} It needs ca.pem, cert.pem and key.pem.", e);
        }
    }
}
