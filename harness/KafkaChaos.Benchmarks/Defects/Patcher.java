import java.net.JarURLConnection;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtMethod;
import javassist.expr.Expr;
import javassist.expr.ExprEditor;
import javassist.expr.MethodCall;
import javassist.expr.NewExpr;

/**
 * Inserts code into the classes of a folder of jars. The code is in Javassist's dialect of Java, where $1 is the first
 * argument and $_ the result. In it, ACTS and IS_ON stand for the methods of Planted.
 */
final class Patcher {
    private final ClassPool pool = ClassPool.getDefault();
    private final Set<CtClass> patched = new HashSet<>();

    Patcher(String folder) throws Exception {
        pool.appendClassPath(folder + "/*");
        pool.importPackage("planted");
    }

    Place in(String defect, String className, String methodName) throws Exception {
        CtClass type = pool.get(className);
        patched.add(type);
        return new Place(defect, List.of(type.getDeclaredMethods(methodName)), className + "." + methodName);
    }

    boolean isEmpty() {
        return patched.isEmpty();
    }

    /** Replaces the classes within their jars. */
    void save() throws Exception {
        for (CtClass type : patched) {
            JarURLConnection entry = (JarURLConnection) type.getURL().openConnection();
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry.getJarFileURL().toURI()), (ClassLoader) null)) {
                Files.write(jar.getPath(entry.getEntryName()), type.toBytecode());
            }
        }
    }

    /** All overloads of a method. A patch that finds no place is an error, because it would count as a miss. */
    static final class Place {
        private final String defect;
        private final List<CtMethod> methods;
        private final String name;

        private Place(String defect, List<CtMethod> methods, String name) {
            if (methods.isEmpty()) {
                throw new IllegalArgumentException(defect + ": there is no method " + name);
            }

            this.defect = defect;
            this.methods = methods;
            this.name = name;
        }

        Place atStart(String code) throws CannotCompileException {
            for (CtMethod method : methods) {
                method.insertBefore(expand(code));
            }

            return this;
        }

        void atEnd(String code) throws CannotCompileException {
            for (CtMethod method : methods) {
                method.insertAfter(expand(code));
            }
        }

        /** In the code, $proceed($$) is the call that it replaces, and $0 that call's target. */
        Place inPlaceOf(String callee, String code) throws CannotCompileException {
            return replace(callee, code);
        }

        /** The same for a call of a constructor. */
        Place inPlaceOfNew(String className, String code) throws CannotCompileException {
            return replace("new " + className, code);
        }

        private Place replace(String callee, String code) throws CannotCompileException {
            List<Expr> replaced = new ArrayList<>();
            for (CtMethod method : methods) {
                method.instrument(new ExprEditor() {
                    @Override
                    public void edit(MethodCall call) throws CannotCompileException {
                        visit(call, call.getMethodName());
                    }

                    @Override
                    public void edit(NewExpr call) throws CannotCompileException {
                        visit(call, "new " + call.getClassName());
                    }

                    private void visit(Expr call, String called) throws CannotCompileException {
                        if (called.equals(callee)) {
                            call.replace(expand(code));
                            replaced.add(call);
                        }
                    }
                });
            }

            if (replaced.isEmpty()) {
                throw new IllegalArgumentException(defect + ": " + name + " doesn't call " + callee);
            }

            return this;
        }

        private String expand(String code) {
            String argument = "(\"" + defect + "\")";
            return "{" + code.replace("ACTS", "Planted.acts" + argument).replace("IS_ON", "Planted.isOn" + argument) + "}";
        }
    }
}
