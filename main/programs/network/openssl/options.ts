import type { OptionTable } from '../../lib/option-table.ts'

const error: OptionTable['error'] = (problem, name, command) => {
  const own = command.replace('openssl ', '')
  const text = problem === 'missing-value' ? `Option ${name} needs a value` : `Unknown option: ${name}`
  return `${own}: ${text}\n${own}: Use -help for summary.\n`
}

export const reqOptions: OptionTable = {
  simulated: `-new -newkey= -key= -keyout= -out= -in= -subj= -days= -addext= -config= -extensions= -reqexts= -pkeyopt=
    -set_serial= -x509 -nodes,-noenc -text -noout -subject -verify -pubkey -section= -batch -sha256 -sha384 -sha512
    -CA= -CAkey=`,
  noEffect: '-quiet -utf8',
  notSimulated: `-engine= -keygen_engine= -inform= -nameopt= -reqopt= -multivalue-rdn
    -copy_extensions= -precert -keyform= -passin= -passout= -sigopt= -vfyopt= -outform= -verbose -newhdr -modulus -rand=
    -writerand= -provider-path= -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const x509Options: OptionTable = {
  simulated: `-in= -out= -CA= -CAkey= -days= -extfile= -extensions= -set_serial= -signkey= -key= -checkend= -checkhost=
    -checkip= -ext= -inform= -outform= -copy_extensions= -req -noout -text -subject -issuer -dates -startdate -enddate
    -serial -fingerprint -sha256 -sha384 -sha512 -CAcreateserial -CAserial= -pubkey -modulus
    -new -subj= -force_pubkey=`,
  noEffect: '-sha1',
  notSimulated: `-passin= -x509toreq -vfyopt= -keyform= -nocert -dateopt= -certopt= -alias -nameopt= -email -hash
    -subject_hash -subject_hash_old -issuer_hash -issuer_hash_old -ocspid -ocsp_uri -purpose -checkemail= -next_serial
    -preserve_dates -clrext -sigopt= -badsig -CAform= -CAkeyform= -trustout -setalias= -clrtrust
    -addtrust= -clrreject -addreject= -rand= -writerand= -engine= -provider-path= -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const verifyOptions: OptionTable = {
  simulated: '-CAfile= -untrusted= -purpose= -verify_hostname= -verify_ip=',
  noEffect: '-verbose',
  notSimulated: `-engine= -nameopt= -trusted= -CApath= -CAstore= -no-CAfile -no-CApath -no-CAstore -CRLfile=
    -crl_download -show_chain -policy= -verify_name= -verify_depth= -auth_level= -attime= -verify_email=
    -ignore_critical -issuer_checks -crl_check -crl_check_all -policy_check -explicit_policy -inhibit_any -inhibit_map
    -x509_strict -extended_crl -use_deltas -policy_print -check_ss_sig -trusted_first -suiteB_128_only -suiteB_128
    -suiteB_192 -partial_chain -no_alt_chains -no_check_time -allow_proxy_certs -vfyopt= -provider-path= -provider=
    -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const sClientOptions: OptionTable = {
  simulated: '-connect= -servername= -CAfile= -cert= -alpn= -host= -port= -showcerts -quiet -ign_eof -noservername',
  noEffect: '-4 -key= -no_ign_eof -tls1_3',
  notSimulated: `-engine= -ssl_client_engine= -ssl_config= -ct -noct -ctlogfile= -bind= -proxy= -proxy_user=
    -proxy_pass= -unix= -6 -maxfraglen= -max_send_frag= -split_send_frag= -max_pipelines= -read_buf= -fallback_scsv
    -certform= -cert_chain= -build_chain -keyform= -pass= -verify= -nameopt= -CApath= -CAstore= -no-CAfile -no-CApath
    -no-CAstore -requestCAfile= -dane_tlsa_domain= -dane_tlsa_rrdata= -dane_ee_no_namechecks -psk_identity= -psk=
    -psk_session= -name= -reconnect -sess_out= -sess_in= -crlf -starttls= -xmpphost= -brief -prexit -debug -msg
    -msgfile= -nbio_test -state -keymatexport= -keymatexportlen= -security_debug -security_debug_verbose -trace
    -keylogfile= -nocommands -tlsextdebug -ignore_unexpected_eof -status -serverinfo= -async -nbio -tls1 -tls1_1 -tls1_2
    -dtls -timeout -mtu= -dtls1 -dtls1_2 -nextprotoneg= -early_data= -enable_pha -use_srtp= -srpuser= -srppass=
    -srp_lateuser -srp_moregroups -srp_strength= -rand= -writerand= -no_ssl3 -no_tls1 -no_tls1_1 -no_tls1_2 -no_tls1_3
    -bugs -no_comp -comp -no_ticket -serverpref -legacy_renegotiation -client_renegotiation -no_renegotiation
    -legacy_server_connect -no_resumption_on_reneg -no_legacy_server_connect -allow_no_dhe_kex -prioritize_chacha
    -strict -sigalgs= -client_sigalgs= -groups= -curves= -named_curve= -cipher= -ciphersuites= -min_protocol=
    -max_protocol= -record_padding= -debug_broken_protocol -no_middlebox -no_etm -policy= -purpose= -verify_name=
    -verify_depth= -auth_level= -attime= -verify_hostname= -verify_email= -verify_ip= -ignore_critical -issuer_checks
    -crl_check -crl_check_all -policy_check -explicit_policy -inhibit_any -inhibit_map -x509_strict -extended_crl
    -use_deltas -policy_print -check_ss_sig -trusted_first -suiteB_128_only -suiteB_128 -suiteB_192 -partial_chain
    -no_alt_chains -no_check_time -allow_proxy_certs -CRL= -crl_download -CRLform= -verify_return_error -verify_quiet
    -chainCAfile= -chainCApath= -chainCAstore= -verifyCAfile= -verifyCApath= -verifyCAstore= -xkey= -xcert= -xchain=
    -xchain_build -xcertform= -xkeyform= -provider-path= -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const genrsaOptions: OptionTable = {
  simulated: '-out= -traditional',
  noEffect: '-f4 -F4 -verbose',
  notSimulated: '-engine= -3 -passout= -primes= -rand= -writerand= -provider-path= -provider= -propquery=',
  help: '-help',
  syntax: 'words',
  error,
}

export const genpkeyOptions: OptionTable = {
  simulated: '-out= -algorithm= -pkeyopt=',
  noEffect: '-quiet',
  notSimulated: '-engine= -paramfile= -config= -outform= -pass= -genparam -text -provider-path= -provider= -propquery=',
  help: '-help',
  syntax: 'words',
  error,
}

export const ecparamOptions: OptionTable = {
  simulated: '-out= -name= -genkey -noout',
  notSimulated: `-list_curves -engine= -in= -inform= -outform= -text -param_enc= -check -check_named -no_seed
    -conv_form= -rand= -writerand= -provider-path= -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const rsaOptions: OptionTable = {
  simulated: '-in= -out= -inform= -outform= -pubin -pubout -noout -check -traditional -modulus',
  notSimulated: `-engine= -RSAPublicKey_in -passin= -RSAPublicKey_out -passout= -text -pvk-strong -pvk-weak -pvk-none
    -provider-path= -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const ecOptions: OptionTable = {
  simulated: '-in= -out= -inform= -outform= -pubin -pubout -noout -check',
  notSimulated: `-engine= -passin= -param_enc= -conv_form= -text -param_out -no_public -passout= -provider-path=
    -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const pkeyOptions: OptionTable = {
  simulated: '-in= -out= -inform= -outform= -pubin -pubout -noout -check -traditional',
  notSimulated: `-engine= -provider-path= -provider= -propquery= -pubcheck -passin= -passout= -text -text_pub
    -ec_conv_form= -ec_param_enc=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const dgstOptions: OptionTable = {
  simulated: '-out= -binary -r -md5 -sha1 -sha256 -sha384 -sha512',
  noEffect: '-hex',
  notSimulated: `-list -engine= -engine_impl -passin= -c -keyform= -xoflen= -d -debug -sign= -verify= -prverify=
    -sigopt= -signature= -hmac= -mac= -macopt= -fips-fingerprint -rand= -writerand= -provider-path= -provider=
    -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const passwdOptions: OptionTable = {
  simulated: '-in= -stdin -noverify -table -reverse -salt= -apr1 -1',
  noEffect: '-quiet',
  notSimulated: '-5 -6 -aixmd5 -rand= -writerand= -provider-path= -provider= -propquery=',
  help: '-help',
  syntax: 'words',
  error,
}

export const randOptions: OptionTable = {
  simulated: '-out= -hex -base64',
  notSimulated: '-engine= -rand= -writerand= -provider-path= -provider= -propquery=',
  help: '-help',
  syntax: 'words',
  error,
}

export const encOptions: OptionTable = {
  simulated: '-in= -out= -base64,-a -d -A',
  noEffect: '-e',
  notSimulated: `-list -ciphers -p -P -engine= -k= -kfile= -pass= -v -nopad -salt -nosalt -debug -bufsize= -K= -S= -iv=
    -md= -iter= -pbkdf2 -none -rand= -writerand= -provider-path= -provider= -propquery=`,
  help: '-help',
  syntax: 'words',
  error,
}

export const versionOptions: OptionTable = {
  noEffect: '-v',
  notSimulated: '-a -b -d -e -m -f -o -p -r -c',
  help: '-help',
  syntax: 'words',
  error,
}
