/** The version option of each package's tools, as in Debian 12. */

export const coreutils = ['--version', '{} (GNU coreutils) 9.1'] as const
export const procps = ['-V,--version', '{} from procps-ng 4.0.2'] as const
export const utilLinux = ['-V,--version', '{} from util-linux 2.38.1'] as const
