import { checkPrimeSync } from 'node:crypto'
import { useNativeCurves } from './ecdsa.ts'
import { nativeCurves } from './native-curves.node.ts'
import { usePrimalityTest } from './rsa.ts'

/** Makes this thread use Node's faster arithmetic. Keys and signatures stay the same. */
export function useNativeCrypto(): void {
  useNativeCurves(nativeCurves)
  usePrimalityTest(checkPrimeSync)
}
