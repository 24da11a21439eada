// The API's version and its secrets, by .NET's own TLS. Keys are read as its Kubernetes client does.
#:property PublishAot=false
using System.Security.Cryptography.X509Certificates;

string Read(string name) =>
    File.ReadAllText(Path.Combine(Environment.GetEnvironmentVariable("work")!, name));

var policy = new X509ChainPolicy
{
    TrustMode = X509ChainTrustMode.CustomRootTrust,
    RevocationMode = X509RevocationMode.NoCheck,
};
policy.CustomTrustStore.ImportFromPem(Read("tls-ca.crt"));
var handler = new SocketsHttpHandler();
handler.SslOptions.CertificateChainPolicy = policy;
handler.SslOptions.ClientCertificates =
    [X509Certificate2.CreateFromPem(Read("tls-admin.crt"), Read("tls-admin.key"))];
var client = new HttpClient(handler);
// Only a client that has shown a certificate may read secrets.
foreach (var path in new[] { "/version", "/api/v1/secrets" })
{
    Console.WriteLine(await client.GetStringAsync(Environment.GetEnvironmentVariable("server") + path));
}
