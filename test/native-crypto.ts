import { useNativeCrypto } from '../main/api/machinery/x509/native-crypto.node.ts'
import { enableSignatureSchemes } from '../main/loader/signature-schemes.ts'

// As in the product's threads.
useNativeCrypto()
enableSignatureSchemes()
