import { useNativeCrypto } from '../main/api/machinery/x509/native-crypto.node.ts'

// As in the product's threads.
useNativeCrypto()
