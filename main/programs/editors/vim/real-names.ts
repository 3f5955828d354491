/** The Ex commands and options of Vim 9.0, to tell one that is not simulated from a typing mistake. */

const commands = `N[ext] P[rint] X a[ppend] ab[breviate] abc[lear] abo[veleft] al[l] am[enu] an[oremenu] ar[gs] arga[dd]
  argded[upe] argd[elete] arge[dit] argdo argg[lobal] argl[ocal] argu[ment] as[cii] au[tocmd] aug[roup] aun[menu]
  b[uffer] bN[ext] ba[ll] bad[d] balt bd[elete] be[have] bel[owright] bf[irst] bl[ast] bm[odified] bn[ext] bo[tright]
  bp[revious] br[ewind] brea[k] breaka[dd] breakd[el] breakl[ist] bro[wse] bufdo buffers bun[load] bw[ipeout] c[hange]
  cN[ext] cNf[ile] ca[bbrev] cabc[lear] cabo[ve] cad[dbuffer] cadde[xpr] caddf[ile] caf[ter] cal[l] cat[ch] cbef[ore]
  cbel[ow] cbo[ttom] cb[uffer] cc ccl[ose] cd cdo cfd[o] ce[nter] cex[pr] cf[ile] cfir[st] cgetb[uffer] cgete[xpr]
  cg[etfile] changes chd[ir] che[ckpath] checkt[ime] chi[story] class cla[st] cle[arjumps] cl[ist] clo[se] cm[ap]
  cmapc[lear] cme[nu] cn[ext] cnew[er] cnf[ile] cno[remap] cnorea[bbrev] cnoreme[nu] co[py] col[der] colo[rscheme]
  com[mand] comc[lear] comp[iler] con[tinue] conf[irm] cons[t] cope[n] cp[revious] cpf[ile] cq[uit] cr[ewind] cs[cope]
  cst[ag] cu[nmap] cuna[bbrev] cunme[nu] cw[indow] d[elete] deb[ug] debugg[reedy] def defc[ompile] defer delc[ommand]
  delf[unction] delm[arks] dif[fupdate] diffg[et] diffo[ff] diffp[atch] diffpu[t] diffs[plit] diffthis dig[raphs]
  di[splay] disa[ssemble] dj[ump] dl dli[st] do[autocmd] doautoa[ll] d[elete]p dr[op] ds[earch] dsp[lit] e[dit]
  ea[rlier] ec[ho] echoc[onsole] echoe[rr] echoh[l] echom[sg] echon echow[indow] el[se] elsei[f] em[enu] endclass enddef
  en[dif] endfo[r] endf[unction] endt[ry] endw[hile] ene[w] ev[al] ex exe[cute] exi[t] exp[ort] exu[sage] f[ile] files
  filet[ype] filt[er] fin[d] final fina[lly] fini[sh] fir[st] fix[del] fo[ld] foldc[lose] foldd[oopen] folddoc[losed]
  foldo[pen] for fu[nction] g[lobal] go[to] gr[ep] grepa[dd] gu[i] gv[im] ha[rdcopy] h[elp] helpc[lose] helpf[ind]
  helpg[rep] helpt[ags] hi[ghlight] hid[e] his[tory] hor[izontal] i[nsert] ia[bbrev] iabc[lear] if ij[ump] il[ist]
  im[ap] imapc[lear] ime[nu] imp[ort] ino[remap] inorea[bbrev] inoreme[nu] int[ro] is[earch] isp[lit] iu[nmap]
  iuna[bbrev] iunme[nu] j[oin] ju[mps] k keepa[lt] kee[pmarks] keepj[umps] keepp[atterns] lN[ext] lNf[ile] l[ist]
  lab[ove] lad[dexpr] laddb[uffer] laddf[ile] laf[ter] la[st] lan[guage] lat[er] lbef[ore] lbel[ow] lbo[ttom] lb[uffer]
  lc[d] lch[dir] lcl[ose] lcs[cope] ld[o] lfd[o] le[ft] lefta[bove] leg[acy] let lex[pr] lf[ile] lfir[st] lgetb[uffer]
  lgete[xpr] lg[etfile] lgr[ep] lgrepa[dd] lh[elpgrep] lhi[story] ll lla[st] lli[st] lmak[e] lm[ap] lmapc[lear] lne[xt]
  lnew[er] lnf[ile] ln[oremap] loadk[eymap] lo[adview] loc[kmarks] lockv[ar] lol[der] lope[n] lp[revious] lpf[ile]
  lr[ewind] ls lt[ag] lu[nmap] lua luad[o] luaf[ile] lv[imgrep] lvimgrepa[dd] lw[indow] m[ove] ma[rk] mak[e] map
  mapc[lear] marks mat[ch] me[nu] menut[ranslate] mes[sages] mk[exrc] mks[ession] mksp[ell] mkv[imrc] mkvie[w] mod[e]
  mz[scheme] mzf[ile] nbc[lose] nb[key] nbs[art] n[ext] new nm[ap] nmapc[lear] nme[nu] nn[oremap] nnoreme[nu]
  noa[utocmd] no[remap] noh[lsearch] norea[bbrev] noreme[nu] norm[al] nos[wapfile] nu[mber] nun[map] nunme[nu]
  ol[dfiles] o[pen] om[ap] omapc[lear] ome[nu] on[ly] ono[remap] onoreme[nu] opt[ions] ou[nmap] ounme[nu] ow[nsyntax]
  pa[ckadd] packl[oadall] pc[lose] ped[it] pe[rl] p[rint] profd[el] prof[ile] pro[mptfind] promptr[epl] perld[o] po[p]
  popu[p] pp[op] pre[serve] prev[ious] ps[earch] pt[ag] ptN[ext] ptf[irst] ptj[ump] ptl[ast] ptn[ext] ptp[revious]
  ptr[ewind] pts[elect] public pu[t] pw[d] py3 python3 py3d[o] py3f[ile] py[thon] pyd[o] pyf[ile] pyx pythonx pyxd[o]
  pyxf[ile] q[uit] quita[ll] qa[ll] r[ead] rec[over] red[o] redi[r] redr[aw] redraws[tatus] redrawt[abline] reg[isters]
  res[ize] ret[ab] retu[rn] rew[ind] ri[ght] rightb[elow] rub[y] rubyd[o] rubyf[ile] rund[o] ru[ntime] rv[iminfo]
  s[ubstitute] sN[ext] san[dbox] sa[rgument] sal[l] sav[eas] sb[uffer] sbN[ext] sba[ll] sbf[irst] sbl[ast] sbm[odified]
  sbn[ext] sbp[revious] sbr[ewind] scr[iptnames] scripte[ncoding] scriptv[ersion] scs[cope] se[t] setf[iletype]
  setg[lobal] setl[ocal] sf[ind] sfir[st] sh[ell] sim[alt] sig[n] sil[ent] sl[eep] sla[st] sm[agic] smap smapc[lear]
  sme[nu] smi[le] sn[ext] sno[magic] snor[emap] snoreme[nu] sor[t] so[urce] spelld[ump] spe[llgood] spelli[nfo]
  spellra[re] spellr[epall] spellu[ndo] spellw[rong] sp[lit] spr[evious] sre[wind] st[op] sta[g] star[tinsert]
  startg[replace] startr[eplace] static stopi[nsert] stj[ump] sts[elect] sun[hide] sunm[ap] sunme[nu] sus[pend] sv[iew]
  sw[apname] sy[ntax] synti[me] sync[bind] t tN[ext] tabN[ext] tabc[lose] tabdo tabe[dit] tabf[ind] tabfir[st] tabl[ast]
  tabm[ove] tabnew tabn[ext] tabo[nly] tabp[revious] tabr[ewind] tabs tab ta[g] tags tc[d] tch[dir] tcl tcld[o]
  tclf[ile] te[aroff] ter[minal] tf[irst] th[row] tj[ump] tl[ast] tlm[enu] tln[oremenu] tlu[nmenu] tmapc[lear] tma[p]
  tm[enu] tn[ext] tno[remap] to[pleft] tp[revious] tr[ewind] try ts[elect] tunma[p] tu[nmenu] u[ndo] undoj[oin]
  undol[ist] una[bbreviate] unh[ide] unl[et] unlo[ckvar] unm[ap] unme[nu] uns[ilent] up[date] v[global] var ve[rsion]
  verb[ose] vert[ical] vim9[cmd] vim9s[cript] vim[grep] vimgrepa[dd] vi[sual] viu[sage] vie[w] vm[ap] vmapc[lear]
  vme[nu] vne[w] vn[oremap] vnoreme[nu] vs[plit] vu[nmap] vunme[nu] windo w[rite] wN[ext] wa[ll] wh[ile] wi[nsize]
  winc[md] winp[os] wn[ext] wp[revious] wq wqa[ll] wu[ndo] wv[iminfo] x[it] xa[ll] xmapc[lear] xm[ap] xme[nu] xr[estore]
  xn[oremap] xnoreme[nu] xu[nmap] xunme[nu] y[ank] z`

const options = `aleph al allowrevins ari altkeymap akm ambiwidth ambw antialias anti autochdir acd autoshelldir asd
  arabic arab arabicshape arshape autoindent ai autoread ar autowrite aw autowriteall awa background bg backspace bs
  backup bk backupcopy bkc backupdir bdir backupext bex backupskip bsk balloondelay bdlay ballooneval beval
  balloonevalterm bevalterm balloonexpr bexpr belloff bo binary bin bioskey biosk bomb breakat brk breakindent bri
  breakindentopt briopt browsedir bsdir bufhidden bh buflisted bl buftype bt casemap cmp cdhome cdh cdpath cd cedit
  charconvert ccv cindent cin cinkeys cink cinoptions cino cinwords cinw cinscopedecls cinsd clipboard cb cmdheight ch
  cmdwinheight cwh colorcolumn cc columns co comments com commentstring cms compatible cp complete cpt completefunc cfu
  completeopt cot completepopup cpp completeslash csl concealcursor cocu conceallevel cole confirm cf conskey consk
  copyindent ci cpoptions cpo cryptmethod cm cscopepathcomp cspc cscopeprg csprg cscopequickfix csqf cscoperelative csre
  cscopetag cst cscopetagorder csto cscopeverbose csverb cursorbind crb cursorcolumn cuc cursorline cul cursorlineopt
  culopt debug define def delcombine deco dictionary dict diff diffexpr dex diffopt dip digraph dg directory dir display
  dy eadirection ead edcompatible ed emoji emo encoding enc endoffile eof endofline eol equalalways ea equalprg ep
  errorbells eb errorfile ef errorformat efm esckeys ek eventignore ei expandtab et exrc ex fileencoding fenc
  fileencodings fencs fileformat ff fileformats ffs fileignorecase fic filetype ft fillchars fcs fixendofline fixeol
  fkmap fk foldclose fcl foldcolumn fdc foldenable fen foldexpr fde foldignore fdi foldlevel fdl foldlevelstart fdls
  foldmarker fmr foldmethod fdm foldminlines fml foldnestmax fdn foldopen fdo foldtext fdt formatexpr fex formatlistpat
  flp formatoptions fo formatprg fp fsync fs gdefault gd grepformat gfm grepprg gp guicursor gcr guifont gfn guifontset
  gfs guifontwide gfw guiheadroom ghr guiligatures gli guioptions go guipty guitablabel gtl guitabtooltip gtt helpfile
  hf helpheight hh helplang hlg hidden hid highlight hl history hi hkmap hk hkmapp hkp hlsearch hls icon iconstring
  ignorecase ic imactivatefunc imaf imactivatekey imak imcmdline imc imdisable imd iminsert imi imsearch ims
  imstatusfunc imsf imstyle imst include inc includeexpr inex incsearch is indentexpr inde indentkeys indk infercase inf
  insertmode im isfname isf isident isi iskeyword isk isprint isp joinspaces js key keymap kmp keymodel km keyprotocol
  kpc keywordprg kp langmap lmap langmenu lm langnoremap lnr langremap lrm laststatus ls lazyredraw lz linebreak lbr
  lines linespace lsp lisp lispoptions lop lispwords lw list listchars lcs loadplugins lpl luadll macatsui magic makeef
  mef makeencoding menc makeprg mp matchpairs mps matchtime mat maxcombine mco maxfuncdepth mfd maxmapdepth mmd maxmem
  mm maxmempattern mmp maxmemtot mmt menuitems mis mkspellmem msm modeline ml modelineexpr mle modelines mls modifiable
  ma modified mod more mouse mousefocus mousef mousehide mh mousemodel mousem mousemoveevent mousemev mouseshape mouses
  mousetime mouset mzquantum mzq mzschemedll mzschemegcdll nrformats nf number nu numberwidth nuw omnifunc ofu
  opendevice odev operatorfunc opfunc osfiletype oft packpath pp paragraphs para paste pastetoggle pt patchexpr pex
  patchmode pm path pa perldll preserveindent pi previewheight pvh previewpopup pvp previewwindow pvw printdevice pdev
  printencoding penc printexpr pexpr printfont pfn printheader pheader printmbcharset pmbcs printmbfont pmbfn
  printoptions popt prompt pumheight ph pumwidth pw pythondll pythonhome pythonthreedll pythonthreehome pyxversion pyx
  quickfixtextfunc qftf quoteescape qe readonly ro redrawtime rdt regexpengine re relativenumber rnu remap renderoptions
  rop report restorescreen rs revins ri rightleft rl rightleftcmd rlc rubydll ruler ru rulerformat ruf runtimepath rtp
  scroll scr scrollbind scb scrollfocus scf scrolljump sj scrolloff so scrollopt sbo sections sect secure selection sel
  selectmode slm sessionoptions ssop shell sh shellcmdflag shcf shellpipe sp shellquote shq shellredir srr shellslash
  ssl shelltemp stmp shelltype st shellxescape sxe shellxquote sxq shiftround sr shiftwidth sw shortmess shm shortname
  sn showbreak sbr showcmd sc showcmdloc sloc showfulltag sft showmatch sm showmode smd showtabline stal sidescroll ss
  sidescrolloff siso signcolumn scl smartcase scs smartindent si smarttab sta smoothscroll sms softtabstop sts spell
  spellcapcheck spc spellfile spf spelllang spl spelloptions spo spellsuggest sps splitbelow sb splitkeep spk splitright
  spr startofline sol statusline stl suffixes su suffixesadd sua swapfile swf swapsync sws switchbuf swb synmaxcol smc
  syntax syn tabline tal tabpagemax tpm tabstop ts tagbsearch tbs tagcase tc tagfunc tfu taglength tl tagrelative tr
  tags tag tagstack tgst tcldll term termbidi tbidi termencoding tenc termguicolors tgc termwinkey twk termwinscroll
  twsl termwinsize tws termwintype twt terse textauto ta textmode tx textwidth tw thesaurus tsr thesaurusfunc tsrfu
  tildeop top timeout to timeoutlen tm title titlelen titleold titlestring toolbar tb toolbariconsize tbis ttimeout
  ttimeoutlen ttm ttybuiltin tbi ttyfast tf ttymouse ttym ttyscroll tsl ttytype tty undodir udir undofile udf undolevels
  ul undoreload ur updatecount uc updatetime ut varsofttabstop vsts vartabstop vts verbose vbs verbosefile vfile viewdir
  vdir viewoptions vop viminfo vi viminfofile vif virtualedit ve visualbell vb warn weirdinvert wiv whichwrap ww
  wildchar wc wildcharm wcm wildignore wig wildignorecase wic wildmenu wmnu wildmode wim wildoptions wop winaltkeys wak
  wincolor wcr window wi winheight wh winfixheight wfh winfixwidth wfw winminheight wmh winminwidth wmw winptydll
  winwidth wiw wrap wrapmargin wm wrapscan ws write writeany wa writebackup wb writedelay wd xtermcodes`

/** The full name of a command that may be abbreviated. */
export function realCommand(typed: string): string | undefined {
  for (const entry of commands.split(/\s+/)) {
    const [shortest = '', rest = ''] = entry.split(/[[\]]/)
    if (typed.startsWith(shortest) && (shortest + rest).startsWith(typed)) return shortest + rest
  }
  return undefined
}

export function isRealOption(name: string): boolean {
  return name === 'all' || name.startsWith('t_') || options.split(/\s+/).includes(name)
}
