package io.yike.engines;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// What the header of a 64-bit ELF or Mach-O program says.
///
/// @param minimums the versions of glibc's symbols, such as `2.27`, or the oldest macOS, such as `13.0`
record NativeHeader(String architecture, List<String> libraries, List<String> minimums) {

    private static final int ELF = 0x7f454c46;
    private static final int SHT_DYNAMIC = 6;
    private static final int DT_NEEDED = 1;
    private static final int EM_X86_64 = 62;
    private static final int EM_AARCH64 = 183;

    private static final int UNIVERSAL = 0xcafebabe;
    private static final int MACH_O = 0xcffaedfe;
    private static final int LC_LOAD_DYLIB = 0xc;
    private static final int LC_REEXPORT_DYLIB = 0x8000001f;
    private static final int LC_BUILD_VERSION = 0x32;
    private static final int CPU_X86_64 = 0x01000007;
    private static final int CPU_ARM64 = 0x0100000c;

    /// One header for each architecture in the file; none if it is not a program or a shared library.
    static List<NativeHeader> read(ByteBuffer file) {
        var headers = new ArrayList<NativeHeader>();
        switch (file.limit() < 64 ? 0 : file.getInt(0)) {
            case ELF -> headers.add(elf(file.order(ByteOrder.LITTLE_ENDIAN)));
            case MACH_O -> headers.add(machO(file.order(ByteOrder.LITTLE_ENDIAN)));
            case UNIVERSAL -> {
                for (int slice = 0; slice < file.getInt(4); slice++) {
                    headers.addAll(read(file.slice(file.getInt(16 + 20 * slice), file.getInt(20 + 20 * slice))));
                }
            }
            default -> {}
        }
        return headers;
    }

    private static NativeHeader elf(ByteBuffer file) {
        var libraries = new ArrayList<String>();
        var minimums = new ArrayList<String>();
        int sections = file.getInt(40);
        for (int section = sections; section < sections + 64 * file.getShort(60); section += 64) {
            if (file.getInt(section + 4) != SHT_DYNAMIC) {
                continue;
            }
            ByteBuffer entries = content(file, section);
            ByteBuffer strings = content(file, sections + 64 * file.getInt(section + 40));
            for (int entry = 0; entry < entries.limit(); entry += 16) {
                if (entries.getLong(entry) == DT_NEEDED) {
                    libraries.add(text(strings, entries.getInt(entry + 8)));
                }
            }
            for (int at = 0; at < strings.limit(); at += text(strings, at).length() + 1) {
                if (text(strings, at).startsWith("GLIBC_2")) {
                    minimums.add(text(strings, at + "GLIBC_".length()));
                }
            }
        }
        return new NativeHeader(architecture(file.getShort(18)), libraries, minimums);
    }

    private static ByteBuffer content(ByteBuffer file, int section) {
        return file.slice(file.getInt(section + 24), file.getInt(section + 32)).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static NativeHeader machO(ByteBuffer file) {
        var libraries = new ArrayList<String>();
        var minimums = new ArrayList<String>();
        for (int command = 32; command < 32 + file.getInt(20); command += file.getInt(command + 4)) {
            switch (file.getInt(command)) {
                case LC_LOAD_DYLIB, LC_REEXPORT_DYLIB -> libraries.add(text(file, command + file.getInt(command + 8)));
                case LC_BUILD_VERSION -> minimums.add(file.getShort(command + 14) + "." + file.get(command + 13));
                default -> {}
            }
        }
        return new NativeHeader(architecture(file.getInt(4)), libraries, minimums);
    }

    private static String architecture(int code) {
        return switch (code) {
            case EM_X86_64, CPU_X86_64 -> "amd64";
            case EM_AARCH64, CPU_ARM64 -> "arm64";
            default -> "unknown";
        };
    }

    private static String text(ByteBuffer bytes, int start) {
        var text = new StringBuilder();
        for (int at = start; at < bytes.limit() && bytes.get(at) != 0; at++) {
            text.append((char) bytes.get(at));
        }
        return text.toString();
    }
}
