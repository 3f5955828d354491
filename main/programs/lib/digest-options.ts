import type { OptionTable } from './option-table.ts'
import { coreutils } from './tool-versions.ts'

/** md5sum, sha1sum, sha256sum, sha384sum and sha512sum. */
export const digestOptions: OptionTable = {
  simulated: '-c,--check -b,--binary -w,--warn -z,--zero --status --quiet --ignore-missing --strict --tag',
  noEffect: '-t,--text',
  version: coreutils,
  busybox: { simulated: '-c -s -b -w', noEffect: '-t' },
}
