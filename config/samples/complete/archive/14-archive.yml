# Over 10-estate.yml. The archive is for restoring a backup, and for the numbers of timelines: PostgreSQL asks it which
# numbers this city has used, so that two members never give two forks the same one. Only that is read back here; the log
# itself comes from the primary. With pgBackRest or WAL-G in its place, keep the restore_command to *.history as well.
bootstrap:
  dcs:
    postgresql:
      parameters:
        archive_mode: "on"
        archive_timeout: 300
        archive_command: "if test -f /archive/%f; then cmp -s %p /archive/%f; else cp %p /archive/%f.part && mv /archive/%f.part /archive/%f; fi"
      recovery_conf:
        restore_command: "case %f in *.history) test ! -f pg_wal/%f && test -f /archive/%f && cp /archive/%f %p ;; *) false ;; esac"
