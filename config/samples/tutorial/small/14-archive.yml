# No archive.
bootstrap:
  dcs:
    postgresql:
      parameters: {archive_mode: "off"}
