import type { OptionTable } from '../../programs/lib/option-table.ts'

const error: OptionTable['error'] = (problem, name, command) =>
  `${problem === 'missing-value' ? 'option requires an argument' : 'unknown option'} -- ${name[1]}\n` +
  `usage: ${command} [options] ...\n`

export const sshOptions: OptionTable = {
  simulated: '-t -T -n -l= -p= -o= -V -D= -J= -L= -R= -W=',
  noEffect: '-4 -a -C -c= -i= -k -m= -q -x -y',
  notSimulated: '-6 -A -B= -b= -E= -e= -F= -f -G -g -I= -K -M -N -O= -Q= -S= -s -v -w= -X -Y',
  exitCode: 255,
  exact: true,
  error,
}

export const scpOptions: OptionTable = {
  simulated: '-r -p -q -P= -o=',
  noEffect: '-3 -4 -B -C -O -R -s -T -c= -i=',
  notSimulated: '-6 -A -v -D= -F= -J= -l= -S= -X=',
  exact: true,
  error,
}

export const sshCopyIdOptions: OptionTable = {
  simulated: '-f -i= -o= -p=',
  noEffect: '-s',
  notSimulated: '-n -x -F=',
  help: '-h',
  exact: true,
  error,
}

export const sshKeygenOptions: OptionTable = {
  simulated: '-q -y -l -v -t= -b= -C= -f= -m= -N= -P= -R= -F= --help',
  noEffect: '-o -a=',
  notSimulated: '-A -B -c -D= -E= -e -g -H -h -I= -i -K -k -L -M= -n= -O= -p -Q -r= -s= -U -u -V= -w= -Y= -Z= -z=',
  exact: true,
  error,
}

/** The keywords that OpenSSH 9.2 takes after `-o`, including obsolete ones. */
export const sshKeywords = `
  AddKeysToAgent AddressFamily BatchMode BindAddress BindInterface CanonicalDomains CanonicalizeFallbackLocal
  CanonicalizeHostname CanonicalizeMaxDots CanonicalizePermittedCNAMEs CASignatureAlgorithms CertificateFile
  ChallengeResponseAuthentication CheckHostIP Cipher Ciphers ClearAllForwardings Compression CompressionLevel
  ConnectionAttempts ConnectTimeout ControlMaster ControlPath ControlPersist DSAAuthentication DynamicForward
  EnableEscapeCommandline EnableSSHKeysign EscapeChar ExitOnForwardFailure FallBackToRsh FingerprintHash
  ForkAfterAuthentication ForwardAgent ForwardX11 ForwardX11Timeout ForwardX11Trusted GatewayPorts
  GlobalKnownHostsFile GlobalKnownHostsFile2 GSSAPIAuthentication GSSAPIClientIdentity GSSAPIDelegateCredentials
  GSSAPIKexAlgorithms GSSAPIKeyExchange GSSAPIRenewalForcesRekey GSSAPIServerIdentity GSSAPITrustDns HashKnownHosts
  Host HostbasedAcceptedAlgorithms HostbasedAuthentication HostbasedKeyTypes HostKeyAlgorithms HostKeyAlias Hostname
  IdentitiesOnly IdentityAgent IdentityFile IdentityFile2 IgnoreUnknown Include IPQoS KbdInteractiveAuthentication
  KbdInteractiveDevices KeepAlive KerberosAuthentication KexAlgorithms KnownHostsCommand LocalCommand LocalForward
  LogLevel LogVerbose MACs Match NoHostAuthenticationForLocalhost NumberOfPasswordPrompts PasswordAuthentication
  PermitLocalCommand PermitRemoteOpen PKCS11Provider Port PreferredAuthentications Protocol ProtocolKeepAlives
  ProxyCommand ProxyJump ProxyUseFdpass PubkeyAcceptedAlgorithms PubkeyAcceptedKeyTypes PubkeyAuthentication
  RekeyLimit RemoteCommand RemoteForward RequestTTY RequiredRSASize RevokedHostKeys RhostsAuthentication
  RhostsRSAAuthentication RSAAuthentication SecurityKeyProvider SendEnv ServerAliveCountMax ServerAliveInterval
  SessionType SetEnv SetupTimeOut SKeyAuthentication SmartcardDevice StdinNull StreamLocalBindMask
  StreamLocalBindUnlink StrictHostKeyChecking SyslogFacility TCPKeepAlive TISAuthentication Tunnel TunnelDevice
  UpdateHostKeys UseBlacklistedKeys UsePrivilegedPort User UserKnownHostsFile UserKnownHostsFile2 UseRoaming UseRsh
  VerifyHostKeyDNS VisualHostKey XAuthLocation`
