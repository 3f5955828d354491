import type { OptionTable } from '../../programs/lib/option-table.ts'

/** The options before the command. */
export const gitOptions: OptionTable = {
  simulated: '-C= -c= -h,--help',
  noEffect: '-P,--no-pager -p,--paginate --no-replace-objects --no-optional-locks',
  notSimulated: `--exec-path[=] --html-path --man-path --info-path --bare --git-dir= --work-tree= --namespace=
    --super-prefix= --config-env= --literal-pathspecs --glob-pathspecs --noglob-pathspecs --icase-pathspecs --list-cmds=`,
  version: ['-v,--version', 'git version 2.39.5'],
  exitCode: 129,
  exact: true,
  error: (_, name) => `unknown option: ${name}\nusage: git [-C <path>] [-c <name>=<value>] <command> [<args>]\n`,
}

/** git's commands other than clone, help and version. */
export const otherCommands = `add am annotate apply archive bisect blame branch bugreport bundle cat-file check-attr
  check-ignore check-mailmap check-ref-format checkout checkout-index cherry cherry-pick clean column commit
  commit-graph commit-tree config count-objects credential credential-cache credential-store daemon describe diagnose
  diff diff-files diff-index diff-tree difftool fast-export fast-import fetch fetch-pack filter-branch fmt-merge-msg
  for-each-ref for-each-repo format-patch fsck fsck-objects gc get-tar-commit-id grep hash-object hook http-backend
  http-fetch http-push imap-send index-pack init init-db instaweb interpret-trailers log ls-files ls-remote ls-tree
  mailinfo mailsplit maintenance merge merge-base merge-file merge-index merge-octopus merge-one-file merge-ours
  merge-recursive merge-recursive-ours merge-recursive-theirs merge-resolve merge-subtree merge-tree mergetool mktag
  mktree multi-pack-index mv name-rev notes pack-objects pack-redundant pack-refs patch-id pickaxe prune prune-packed
  pull push quiltimport range-diff read-tree rebase receive-pack reflog remote remote-ext remote-fd remote-ftp
  remote-ftps remote-http remote-https repack replace request-pull rerere reset restore rev-list rev-parse revert rm
  send-pack shell shortlog show show-branch show-index show-ref sparse-checkout stage stash status stripspace
  submodule subtree switch symbolic-ref tag unpack-file unpack-objects update-index update-ref update-server-info
  upload-archive upload-pack var verify-commit verify-pack verify-tag whatchanged worktree write-tree`.split(/\s+/)
