// Written by `make compare WITH=tools`. Each line lists a program, its exit code for an invalid option, its short
// options and its long options.
enum RealOptionsData {
    static let hosts = """
        awk 1 -CDEFILMNOPSVbcdefghilnoprstv assign bignum characters-as-bytes copyright debug dump-variables exec field-separator file gen-pot help include lint lint-old load no-optimize non-decimal-data optimize posix pretty-print profile re-interval sandbox source trace traditional use-lc-numeric version
        base64 1 -diw decode help ignore-garbage version wrap
        basename 1 -asz help multiple suffix version zero
        bash 2 -BCDEHOPTabcefhiklmnoprstuvx debug debugger dump-po-strings dump-strings help init-file login noediting noprofile norc posix pretty-print rcfile restricted verbose version
        cat 1 -AETbenstuv help number number-nonblank show-all show-ends show-nonprinting show-tabs squeeze-blank version
        chgrp 1 -HLPRcfhv changes dereference help no-dereference no-preserve-root preserve-root quiet recursive reference silent verbose version
        chmod 1 -01234567RXacfgorstuvwx changes help no-preserve-root preserve-root quiet recursive reference silent verbose version
        chown 1 -HLPRcfhv changes dereference from help no-dereference no-preserve-root preserve-root quiet recursive reference silent verbose version
        cmp 2 -bcilnsv bytes help ignore-initial print-bytes quiet silent verbose version
        column 1 -EHJLNORTVWcdehilnoprstx fillrows help json keep-empty-lines output-separator output-width separator table table-columns table-columns-limit table-header-repeat table-hide table-name table-noextreme table-noheadings table-order table-right table-truncate table-wrap tree tree-id tree-parent version
        comm 1 -123z check-order help nocheck-order output-delimiter total version zero-terminated
        cp 1 -HLPRSTZabdfilnprstuvx archive attributes-only backup context copy-contents dereference force help interactive link no-clobber no-dereference no-preserve no-target-directory one-file-system parents preserve recursive reflink remove-destination sparse strip-trailing-slashes suffix symbolic-link target-directory update verbose version
        curl 2 -#012346:ABCDEFGHIJKLMNOPQRSTUVXYZabcdefghijklmnopqrstuvwxyz abstract-unix-socket alt-svc anyauth append aws-sigv4 basic cacert capath cert cert-status cert-type ciphers compressed compressed-ssh config connect-timeout connect-to continue-at cookie cookie-jar create-dirs create-file-mode crlf crlfile curves data data-ascii data-binary data-raw data-urlencode delegation digest disable disable-eprt disable-epsv disallow-username-in-url dns-interface dns-ipv4-addr dns-ipv6-addr dns-servers doh-cert-status doh-insecure doh-url dump-header egd-file engine etag-compare etag-save expect100-timeout fail fail-early fail-with-body false-start form form-escape form-string ftp-account ftp-alternative-to-user ftp-create-dirs ftp-method ftp-pasv ftp-port ftp-pret ftp-skip-pasv-ip ftp-ssl-ccc ftp-ssl-ccc-mode ftp-ssl-control get globoff happy-eyeballs-timeout-ms haproxy-protocol head header help hostpubmd5 hostpubsha256 hsts http0.9 http1.0 http1.1 http2 http2-prior-knowledge http3 http3-only ignore-content-length include insecure interface ipv4 ipv6 json junk-session-cookies keepalive-time key key-type krb libcurl limit-rate list-only local-port location location-trusted login-options mail-auth mail-from mail-rcpt mail-rcpt-allowfails manual max-filesize max-redirs max-time metalink negotiate netrc netrc-file netrc-optional next no-alpn no-buffer no-clobber no-keepalive no-npn no-progress-meter no-sessionid noproxy ntlm ntlm-wb oauth2-bearer output output-dir parallel parallel-immediate parallel-max pass path-as-is pinnedpubkey post301 post302 post303 preproxy progress-bar proto proto-default proto-redir proxy proxy-anyauth proxy-basic proxy-cacert proxy-capath proxy-cert proxy-cert-type proxy-ciphers proxy-crlfile proxy-digest proxy-header proxy-insecure proxy-key proxy-key-type proxy-negotiate proxy-ntlm proxy-pass proxy-pinnedpubkey proxy-service-name proxy-ssl-allow-beast proxy-ssl-auto-client-cert proxy-tls13-ciphers proxy-tlsauthtype proxy-tlspassword proxy-tlsuser proxy-tlsv1 proxy-user proxy1.0 proxytunnel pubkey quote random-file range rate raw referer remote-header-name remote-name remote-name-all remote-time remove-on-error request request-target resolve retry retry-all-errors retry-connrefused retry-delay retry-max-time sasl-authzid sasl-ir service-name show-error silent socks4 socks4a socks5 socks5-basic socks5-gssapi socks5-gssapi-nec socks5-gssapi-service socks5-hostname speed-limit speed-time ssl ssl-allow-beast ssl-auto-client-cert ssl-no-revoke ssl-reqd ssl-revoke-best-effort sslv2 sslv3 stderr styled-output suppress-connect-headers tcp-fastopen tcp-nodelay telnet-option tftp-blksize tftp-no-options time-cond tls-max tls13-ciphers tlsauthtype tlspassword tlsuser tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 tr-encoding trace trace-ascii trace-time unix-socket upload-file url url-query use-ascii user user-agent verbose version write-out xattr
        cut 1 -bcdfnsz bytes characters complement delimiter fields help only-delimited output-delimiter version zero-terminated
        date 1 -IRdfrsu date debug file help iso-8601 reference resolution rfc-3339 rfc-email set universal utc version
        df 1 -BFHPTahiklmtvx all block-size exclude-type help human-readable inodes local no-sync output portability print-type si sync total type version
        diff 2 -0123456789BCDEFHILNPSTUWXZabcdefhilnpqrstuvwxy brief color context ed exclude exclude-from expand-tabs from-file help horizon-lines ifdef ignore-all-space ignore-blank-lines ignore-case ignore-file-name-case ignore-matching-lines ignore-space-change ignore-tab-expansion ignore-trailing-space initial-tab label left-column line-format minimal new-file no-dereference no-ignore-file-name-case normal paginate palette rcs recursive report-identical-files show-c-function show-function-line side-by-side speed-large-files starting-file strip-trailing-cr suppress-blank-empty suppress-common-lines tabsize text to-file unidirectional-new-file unified version width
        dirname 1 -z help version zero
        du 1 -0BDHLPSXabcdhklmstx all apparent-size block-size bytes count-links dereference dereference-args exclude exclude-from files0-from help human-readable inodes max-depth no-dereference null one-file-system separate-dirs si summarize threshold time time-style total version
        env 125 -0CSiuv block-signal chdir debug default-signal help ignore-environment ignore-signal list-signal-handling null split-string unset version
        expand 1 -0123456789it help initial tabs version
        fold 1 -0123456789bsw bytes help spaces version width
        free 1 -Vbcghklmstvw bytes committed count gibi giga help human kibi kilo lohi mebi mega pebi peta seconds si tebi tera total version wide
        grep 2 -0123456789ABCDEFGHILPRTUVXZabcdefhilmnoqrsuvwxyz after-context basic-regexp before-context binary binary-files byte-offset color colour context count dereference-recursive devices directories exclude exclude-dir exclude-from extended-regexp file files-with-matches files-without-match fixed-strings group-separator help ignore-case include initial-tab invert-match label line-buffered line-number line-regexp max-count no-filename no-group-separator no-ignore-case no-messages null null-data only-matching perl-regexp quiet recursive regexp silent text version with-filename word-regexp
        gunzip 1 -123456789HLMNSVZabcdfhklmnqrtv force help keep list name no-name quiet recursive stdout suffix synchronous test verbose version
        gzip 1 -123456789HLMNSVZabcdfhklmnqrtv best decompress fast force help keep license list name no-name quiet recursive rsyncable stdout suffix synchronous test verbose version
        head 1 -0123456789cnqvz bytes help lines quiet silent verbose version zero-terminated
        helm 1 -Aadfghilmnopqrsu all all-namespaces allow-deprecated-repos api-versions app-version burst-limit ca-file cascade cert-file cleanup-on-fail color colour content-cache create-namespace date debug dependency-update deployed description destination devel disable-openapi-validation dry-run enable-dns fail-on-no-result failed filter force-conflicts force-replace force-update generate-name help hide-notes hide-secret history-max ignore-not-found include-crds insecure-skip-tls-verify install is-upgrade jsonpath keep-history key key-file keyring kube-apiserver kube-as-group kube-as-user kube-ca-file kube-context kube-insecure-skip-tls-verify kube-tls-server-name kube-token kube-version kubeconfig labels logs max max-col-width name-template namespace no-headers no-hooks offset output output-dir pass-credentials passphrase-file password password-stdin pending plain-http post-renderer post-renderer-args prov qps quiet regexp registry-config release-name render-subchart-notes replace repo repository-cache repository-config reset-then-reuse-values reset-values reuse-values reverse revision rollback-on-failure selector server-side set set-file set-json set-literal set-string short show-only sign skip-crds skip-refresh skip-schema-validation skip-tests starter strict superseded take-ownership template time-format timeout uninstalled uninstalling untar untardir username values verify version versions wait wait-for-jobs with-subcharts
        hexdump 1 -CLVbcdefhnosvx canonical color format format-file help length no-squeezing one-byte-char one-byte-octal skip two-bytes-decimal two-bytes-hex two-bytes-octal version
        id 1 -GZagnruz context group groups help name real user version zero
        install 1 -CDSTZbcdgmopstv backup compare context directory group help mode no-target-directory owner preserve-context preserve-timestamps strip strip-program suffix target-directory verbose version
        join 1 -12aeijotvz check-order header help ignore-case nocheck-order version zero-terminated
        jq 2 -CLMRSVacefhjnrs arg argjson args ascii-output build-configuration color-output compact-output exit-status from-file help indent join-output jsonargs library-path monochrome-output null-input raw-input raw-output raw-output0 rawfile seq slurp slurpfile sort-keys stream stream-errors tab unbuffered version
        ln 1 -FLPSTbdfinrstv backup directory force help interactive logical no-dereference no-target-directory physical relative suffix symbolic target-directory verbose version
        ls 2 -1ABCDFGHILNQRSTUXZabcdfghiklmnopqrstuvwx all almost-all author block-size classify color context dereference dereference-command-line dereference-command-line-symlink-to-dir directory dired escape file-type format full-time group-directories-first help hide hide-control-chars human-readable hyperlink ignore ignore-backups indicator-style inode kibibytes literal no-group numeric-uid-gid quote-name quoting-style recursive reverse show-control-chars si size sort tabsize time time-style version width zero
        md5sum 1 -bctwz binary check help ignore-missing quiet status strict tag text version warn zero
        mkdir 1 -Zmpv context help mode parents verbose version
        mktemp 1 -Vdpqtu directory dry-run help quiet suffix tmpdir version
        mv 1 -STZbfintuv backup context force help interactive no-clobber no-target-directory strip-trailing-slashes suffix target-directory update verbose version
        nl 1 -bdfhilnpsvw body-numbering footer-numbering header-numbering help join-blank-lines line-increment no-renumber number-format number-separator number-width section-delimiter starting-line-number version
        nproc 1 - all help ignore version
        numfmt 1 -dz debug delimiter field format from from-unit grouping header help invalid padding round suffix to to-unit version zero-terminated
        od 1 -ABDFHILNOSXabcdefhijlostvwx address-radix endian format help output-duplicates read-bytes skip-bytes strings traditional version width
        paste 1 -dsz delimiters help serial version zero-terminated
        pgrep 2 -AFGLOPUVacdfghilnorstuvwx cgroup count delimiter euid exact full group help ignore-ancestors ignore-case inverse lightweight list-full list-name logpidfile newest ns nslist older oldest parent pgroup pidfile runstates session terminal uid version
        pkill 2 -0123456789AFGLOPUVcefghinoqrstux cgroup count echo euid exact full group help ignore-ancestors ignore-case logpidfile newest ns nslist older oldest parent pgroup pidfile queue runstates session signal terminal uid version
        readlink 1 -efmnqsvz canonicalize canonicalize-existing canonicalize-missing help no-newline quiet silent verbose version zero
        realpath 1 -LPemqsz canonicalize-existing canonicalize-missing help logical no-symlinks physical quiet relative-base relative-to strip version zero
        rev 1 -Vh help version
        rm 1 -IRdfirv dir force help interactive no-preserve-root one-file-system preserve-root recursive verbose version
        rmdir 1 -pv help ignore-fail-on-non-empty parents verbose version
        sed 1 -EVbefilnrsuz debug expression file follow-symlinks help in-place line-length null-data posix quiet regexp-extended sandbox separate silent unbuffered version
        seq 1 -0123456789fsw equal-width format help separator version
        sha1sum 1 -bctwz binary check help ignore-missing quiet status strict tag text version warn zero
        sha256sum 1 -bctwz binary check help ignore-missing quiet status strict tag text version warn zero
        sha512sum 1 -bctwz binary check help ignore-missing quiet status strict tag text version warn zero
        shuf 1 -einorz echo head-count help input-range output random-source repeat version zero-terminated
        sleep 1 - help version
        sort 2 -CMRSTVbcdfghikmnorstuyz batch-size buffer-size check compress-program debug dictionary-order field-separator files0-from general-numeric-sort help human-numeric-sort ignore-case ignore-leading-blanks ignore-nonprinting key merge month-sort numeric-sort output parallel random-sort random-source reverse sort stable temporary-directory unique version version-sort zero-terminated
        split 1 -0123456789Cabdelntux additional-suffix bytes elide-empty-files filter help hex-suffixes line-bytes lines number numeric-suffixes separator suffix-length unbuffered verbose version
        stat 1 -Lcft cached dereference file-system format help printf terse version
        strings 1 -0123456789HTUVadefhnostvw all bytes data encoding help include-all-whitespace output-separator print-file-name radix target unicode version
        tac 1 -brs before help regex separator version
        tail 1 -0123456789Fcfnqsvz bytes follow help lines max-unchanged-stats pid quiet retry silent sleep-interval verbose version zero-terminated
        tar 64 -0123456789ABCFGHIJKLMNOPRSTUVWXZabcdfghijklmnoprstuvwxz absolute-names acls add-file after-date anchored append atime-preserve auto-compress backup block-number blocking-factor bzip2 catenate check-device check-links checkpoint checkpoint-action clamp-mtime compare compress concatenate confirmation create delay-directory-restore delete dereference diff directory exclude exclude-backups exclude-caches exclude-caches-all exclude-caches-under exclude-from exclude-ignore exclude-ignore-recursive exclude-tag exclude-tag-all exclude-tag-under exclude-vcs exclude-vcs-ignores extract file files-from force-local format full-time get group group-map gunzip gzip hard-dereference help hole-detection ignore-case ignore-command-error ignore-failed-read ignore-zeros incremental index-file info-script interactive keep-directory-symlink keep-newer-files keep-old-files label level list listed-incremental lzip lzma lzop mode mtime multi-volume new-volume-script newer newer-mtime no-acls no-anchored no-auto-compress no-check-device no-delay-directory-restore no-ignore-case no-ignore-command-error no-null no-overwrite-dir no-quote-chars no-recursion no-same-owner no-same-permissions no-seek no-selinux no-unquote no-verbatim-files-from no-wildcards no-wildcards-match-slash no-xattrs null numeric-owner occurrence old-archive one-file-system one-top-level overwrite overwrite-dir owner owner-map pax-option portability posix preserve-order preserve-permissions quote-chars quoting-style read-full-records record-size recursion recursive-unlink remove-files restrict rmt-command rsh-command same-order same-owner same-permissions seek selinux show-defaults show-omitted-dirs show-snapshot-field-ranges show-stored-names show-transformed-names skip-old-files sort sparse sparse-version starting-file strip-components suffix tape-length test-label to-command to-stdout totals touch transform uncompress ungzip unlink-first unquote update usage use-compress-program utc verbatim-files-from verbose verify version volno-file warning wildcards wildcards-match-slash xattrs xattrs-exclude xattrs-include xform xz zstd
        tee 1 -aip append help ignore-interrupts output-error version
        timeout 125 -ksv foreground help kill-after preserve-status signal verbose version
        touch 1 -acdfhmrt date help no-create no-dereference reference time version
        tr 1 -ACcdst complement delete help squeeze-repeats truncate-set1 version
        truncate 1 -cors help io-blocks no-create reference size version
        uname 1 -aimnoprsv all hardware-platform help kernel-name kernel-release kernel-version machine nodename operating-system processor version
        uniq 1 -0123456789Dcdfisuwz all-repeated check-chars count group help ignore-case repeated skip-chars skip-fields unique version zero-terminated
        wc 1 -Lclmw bytes chars files0-from help lines max-line-length version words
        xargs 1 -0EILPadeilnoprstx arg-file delimiter eof exit help interactive max-args max-chars max-lines max-procs no-run-if-empty null open-tty process-slot-var replace show-limits verbose version
        yq 1 -0CIMNPVcefhinoprsv colors csv-auto-parse csv-separator debug-node-info exit-status expression from-file front-matter header-preprocess help indent inplace input-format lua-globals lua-prefix lua-suffix lua-unquoted no-colors no-doc nul-output null-input output-format prettyPrint properties-array-brackets properties-separator security-disable-env-ops security-disable-file-ops security-enable-system-operator shell-key-separator split-exp split-exp-file string-interpolation tsv-auto-parse unwrapScalar verbose version xml-attribute-prefix xml-content-name xml-directive-name xml-keep-namespace xml-proc-inst-prefix xml-raw-token xml-skip-directives xml-skip-proc-inst xml-strict-mode yaml-compact-seq-indent yaml-fix-merge-anchor-to-spec
        """

    static let busyBox = """
        base64 1 -diw
        basename 1 -as
        cat 1 -Abentuv
        chgrp 1 -HLPRcfhv changes dereference no-dereference quiet recursive silent verbose
        chmod 1 -Rcfv
        chown 1 -HLPRcfhv changes dereference no-dereference quiet recursive silent verbose
        cmp 1 -lns
        cp 1 -HLPRTadfilnprstuv archive dereference force interactive link no-clobber no-dereference no-target-directory parents recursive reflink remove-destination symbolic-link target-directory update verbose
        cut 1 -DFObcdfns
        date 1 -DIRdrsu date reference set utc
        df 1 -BHPTahikmt
        diff 1 -BELNSTUabdipqrstuw brief expand-tabs ignore-all-space ignore-blank-lines ignore-case ignore-space-change ignore-tab-expansion initial-tab label minimal new-file recursive report-identical-files show-c-function starting-file text unified
        dirname 0 -
        du 1 -HLabcdhklmsx
        env 1 -0iu ignore-environment null unset
        expand 1 -it initial tabs
        fold 1 -0123456789bsw
        free 1 -bghkm
        grep 2 -ABCEFHILRacefhilmnoqrsvwxz color
        gunzip 1 -cdfknqtv force no-name stdout test
        gzip 1 -123456789cdfknqtv best decompress fast force no-name quiet stdout test verbose
        head 1 -0123456789cnqv
        hexdump 1 -Cbcdefnosvx
        id 1 -Ggnru
        ln 1 -STbfnsv
        ls 1 -1ACFHLQRSTXacdghiklnprstuvwx color full-time group-directories-first
        md5sum 1 -bcstw
        mkdir 1 -mpv mode parents verbose
        mktemp 1 -dpqtu directory dry-run quiet tmpdir
        mv 1 -Tfintv force interactive no-clobber no-target-directory target-directory verbose
        nl 1 -bipsvw body-numbering line-increment no-renumber number-separator number-width starting-line-number
        nproc 1 - all ignore
        od 1 -ANSabcdfhijlostvwx address-radix format output-duplicates read-bytes skip-bytes strings traditional width
        paste 1 -ds
        readlink 1 -fnqsv
        realpath 1 -
        rev 1 -
        rm 1 -Rfirv
        rmdir 1 -pv ignore-fail-on-non-empty parents verbose
        sed 1 -Eefinr expression file in-place quiet regexp-extended silent version
        seq 1 -sw
        sha1sum 1 -bcstw
        sha256sum 1 -bcstw
        sha512sum 1 -bcstw
        shuf 1 -einoz
        sleep 1 -
        sort 2 -MSTVbcdfgikmnorstuz
        stat 1 -Lcft
        strings 1 -afnot
        tac 1 -
        tail 1 -0123456789Fcfnqsv
        tar 1 -CJOZacfhjkmoptvxz auto-compress bzip2 compress create dereference directory extract file gzip list lzma no-recursion no-same-owner no-same-permissions numeric-owner overwrite same-permissions strip-components to-command to-stdout touch verbose version xz
        tee 1 -ai
        timeout 1 -ks
        touch 1 -acdfhmrt date no-create no-dereference reference
        tr 1 -Ccds
        truncate 1 -cs
        uname 1 -aimnoprsv all hardware-platform kernel-name kernel-release kernel-version machine nodename operating-system processor
        uniq 1 -cdfisuwz
        wc 1 -Lclmw
        xargs 1 -0EIPaeinprstx no-run-if-empty
        """
}
